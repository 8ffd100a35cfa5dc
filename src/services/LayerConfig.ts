/** Reads layer options from Effect's `Config`, so from the environment or any other config provider. */
import { Config, type ConfigError, Effect, Layer } from "effect"

/**
 * Builds a layer from options that are read from `Config`. Works with any layer in this library that takes options.
 * @example
 * ```ts
 * const Links = layerConfig(PeerLinksTcp.layer, { address: Config.string("ADDRESS"), port: Config.integer("PORT") })
 * ```
 */
export const layerConfig = <Options, A, E, R>(
  layer: (options: Options) => Layer.Layer<A, E, R>,
  config: Config.Config.Wrap<Options>
): Layer.Layer<A, E | ConfigError.ConfigError, R> => Layer.unwrapEffect(Effect.map(Config.unwrap(config), layer))
