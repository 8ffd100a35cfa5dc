/** Keeps a map from growing without limit. */

/** Makes this the newest entry, and drops the oldest one if the map then has more than `sizeMax`. */
export const setBounded = <K, V>(map: Map<K, V>, key: K, value: V, sizeMax: number): void => {
  map.delete(key)
  map.set(key, value)
  if (map.size > sizeMax) map.delete(map.keys().next().value!)
}
