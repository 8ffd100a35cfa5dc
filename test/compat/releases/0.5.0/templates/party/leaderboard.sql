-- Run this once: psql "$DATABASE_URL" -f leaderboard.sql

-- One row per player and match. A result can be delivered twice, and the primary key makes it count once.
CREATE TABLE results (
  key text,
  seat integer,
  account text NOT NULL,
  name text NOT NULL,
  score integer NOT NULL,
  won boolean NOT NULL,
  ended_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (key, seat)
);
CREATE INDEX ON results (account);

CREATE VIEW leaderboard AS
SELECT
  account,
  (array_agg(name ORDER BY ended_at DESC))[1] AS name,
  count(DISTINCT key)::integer AS games,
  count(*) FILTER (WHERE won)::integer AS wins,
  sum(score)::integer AS points
FROM results
GROUP BY account;
