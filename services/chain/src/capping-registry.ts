/**
 * The part of the ABI that only component registries of releases before 0.6.0 have. Such a registry caps a linked feed at the level of
 * its model's standing, whoever asks. A network keeps its registry through every upgrade, so these stay in use.
 */
import { parseAbi } from 'viem'

export const cappingRegistryAbi = parseAbi([
  'function enforce(bytes32 feedId) returns (uint8 mostEql)',
  'function enforceComponent(bytes32 componentId)',
  'function feedsOf(bytes32 componentId) view returns (bytes32[])',
  'function mostEqlOf(bytes32 componentId) view returns (uint8)',
  'event FeedEnforced(bytes32 indexed feedId, bytes32 indexed componentId, uint8 mostEql)',
  'error Registry_FeedNotLinked(bytes32 feedId)',
])
