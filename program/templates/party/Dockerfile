FROM node:26-slim AS build
WORKDIR /app
COPY package.json package-lock.json ./
COPY vendor vendor
RUN npm ci
COPY . .
RUN npm run build

FROM node:26-slim
WORKDIR /app
COPY package.json package-lock.json ./
COPY vendor vendor
RUN npm ci --omit=dev
# With GAME_STORAGE=embedded, matches are saved here. Mount a volume at /app/data.
RUN install -d -o 1000 -g 1000 data
COPY --from=build /app/dist dist
COPY --from=build /app/dist-node dist-node
COPY start-server.js ./
ENV NODE_ENV=production PORT=8080 XDG_STATE_HOME=/app/data
# Compiles hostless now, which saves time and memory at every start. The server cannot write to the image.
ENV NODE_COMPILE_CACHE=compile-cache NODE_COMPILE_CACHE_PORTABLE=1
RUN node start-server.js --help > /dev/null && chmod -R a+rX compile-cache
USER 1000:1000
EXPOSE 8080
# Not npm: it would exit at SIGTERM, and end the container before the server has handed its rooms over.
CMD ["node", "start-server.js"]
