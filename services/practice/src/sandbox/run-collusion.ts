/**
 * Operators who lie together, once: `node run-collusion.ts --observatory FILE --by=-0.6 --config FILE --config FILE …`, with the
 * configuration of each one's relayer. Prints the ID of their pack.
 */
import { parseArgs } from 'node:util'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { collude } from './collusion.ts'

const { values } = parseArgs({
  options: { observatory: { type: 'string' }, by: { type: 'string' }, config: { type: 'string', multiple: true } },
})
const { observatory, by, config } = values
if (!observatory || !by || !config) throw new Error('--observatory FILE, --by NUMBER or --config FILE is missing')
const aepId = await collude({
  ...{ by, observatory: readObservatoryConfig(observatory) },
  operators: config.map(file => readRelayerConfig(file)),
})
process.stdout.write(`${JSON.stringify({ aepId })}\n`)
