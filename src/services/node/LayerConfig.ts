/** Reads layer options from Effect's `Config`, so from the environment or any other config provider. */
import { Config, ConfigError, ConfigProvider, Effect, Either, Layer } from "effect"
import { tidy } from "../../core/data/text/Typed.ts"

/**
 * Wraps a provider so that it reads values as `.env` and Compose files leave them. An empty value counts as not set,
 * surrounding spaces and quotes are removed, and `TRUE` is read as `true`.
 */
export const lenientProvider = ({ flattened }: ConfigProvider.ConfigProvider): ConfigProvider.ConfigProvider =>
  ConfigProvider.fromFlat(ConfigProvider.makeFlat({
    patch: flattened.patch,
    enumerateChildren: (path) => flattened.enumerateChildren(path),
    load: (path, primitive, split) =>
      flattened.load(
        path,
        Object.assign(Object.create(primitive) as typeof primitive, {
          parse: (text: string) => {
            const value = tidy(text)
            if (value === "") return Either.left(ConfigError.MissingData([], `${path.join("_")} is set but empty`))
            const parsed = primitive.parse(value)
            return Either.orElse(parsed, () => Either.orElse(primitive.parse(value.toLowerCase()), () => parsed))
          }
        }),
        split
      )
  }))

/**
 * Builds a layer from options that are read from `Config`. Works with any layer in this library that takes options.
 * Values are read through `lenientProvider`.
 * @example
 * ```ts
 * const Links = layerConfig(PeerLinksTcp.layer, { address: Config.string("ADDRESS"), port: Config.integer("PORT") })
 * ```
 */
export const layerConfig = <Options, A, E, R>(
  layer: (options: Options) => Layer.Layer<A, E, R>,
  config: Config.Config.Wrap<Options>
): Layer.Layer<A, E | ConfigError.ConfigError, R> =>
  Layer.unwrapEffect(Effect.map(
    Effect.configProviderWith((provider) => lenientProvider(provider).load(Config.unwrap(config))),
    layer
  ))
