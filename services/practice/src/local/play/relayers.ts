import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { createLog } from '@nexus/runtime/service/log'
import type { Stack } from '../stack.ts'
import type { OpenRun } from '../stage.ts'
import { inThisProcess } from '../supervisor.ts'

/**
 * Runs the relayers of a stack in this process, each with its own keys, port and store. Nobody kills one during play, and seven processes
 * would each spend seconds on loading the same code. They share one list of alarms then.
 */
export function withRelayersHere({ layout, onStop }: OpenRun, stack: Stack): Stack {
  const relayers = stack.relayers.map(({ name }, index) => {
    const log = createLog(name, 'info', layout.log(name))
    return inThisProcess(name, () => startRelayer(readRelayerConfig(layout.operator(index).config), { log }))
  })
  onStop(async () => void (await Promise.all(relayers.map(relayer => relayer.stop()))))
  return { ...stack, relayers }
}
