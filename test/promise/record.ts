/** Plays a story once, and gathers all that a search of it needs. */
import type { Hex } from 'viem'
import { type Call, decodeCall, hash, toJson } from './abis.ts'
import { createDictionary } from './dictionary.ts'
import type { Network } from './network.ts'
import { replay } from './replay.ts'
import { openStage, type Stage } from './stage.ts'
import { findTargets } from './targets.ts'

/** Plays an honest story, and returns the names of the parties that are tried as the extra one. */
export type Story = (stage: Stage) => Promise<string[]>

export type Recording = Awaited<ReturnType<typeof record>>

/** Has the seats that stayed away vote whenever a decision lacks a vote. */
function serveBallots({ tape, nvm, seats, serve }: Stage) {
  const calls = tape.steps.filter(({ to }) => to === nvm.address.toLowerCase()).map(({ data }) => decodeCall(data))
  const ballots = new Map(calls.filter(({ name }) => name === 'cast').map(({ values }) => [values[0], values[2]]))
  for (const [decisionId, choice] of ballots)
    for (const seatId of [4, 5]) serve(nvm.call('cast', decisionId, seatId, choice, hash('yes')), seats[seatId])
}

/** Lists a call, and those that it bundles. */
function withInnerCalls(call: Call): Call[] {
  const { name, values } = decodeCall(call.data) ?? {}
  return [call, ...(name === 'multicall' ? values[0].map(data => ({ to: call.to, data })) : [])]
}

/** The recording lasts until the next one on that network begins. */
export async function record(network: Network, story: Story) {
  const { chain, manifest } = network
  await network.rewind()
  const stage = openStage(network)
  const extras = await story(stage)
  const { tape } = stage
  serveBallots(stage)
  await tape.rewind()
  const earlierLogs = chain.logs().length
  const honest = await replay(network, tape)
  if (honest.pending.length > 0)
    throw new Error(`the story does not replay: its step ${decodeCall(honest.pending[0].data)?.name} fails`)

  const calls = [...tape.steps, ...tape.options, ...honest.served]
  const [all, near] = [createDictionary(), createDictionary()]
  all.addLogs(chain.logs())
  near.addLogs(chain.logs().slice(earlierLogs))
  for (const { data } of [...network.setUpCalls, ...tape.setUp, ...calls]) all.addCall(data)
  for (const { data } of calls) near.addCall(data)

  const named = toJson(manifest)
    .toLowerCase()
    .match(/0x\w{40}\b/g)
  const addresses = [
    ...named,
    ...all.pools.get('address'),
    ...chain.logs().map(log => log.address),
    ...calls.map(call => call.to),
  ]
  const targets = await findTargets(
    chain,
    new Set(addresses.filter(Boolean).map(one => one.toLowerCase())),
    network.abis,
  )
  const bySelector = new Map(targets.map(target => [target.to + target.selector, target]))
  const findTarget = ({ to, data }: Call) => bySelector.get(to?.toLowerCase() + data.slice(0, 10))
  return {
    network,
    tape,
    extras,
    baseline: honest.outcome,
    dictionaries: { all, story: near },
    targets,
    findTarget,
    /** The contracts that the story calls, or that emit its events. */
    used: new Set<Hex>([
      ...calls.map(({ to }) => to?.toLowerCase()),
      ...chain
        .logs()
        .slice(earlierLogs)
        .map(log => log.address),
    ]),
    /** The functions that succeed in the story. */
    titles: new Set(
      [...network.setUpCalls, ...tape.setUp, ...calls]
        .flatMap(withInnerCalls)
        .flatMap(call => findTarget(call)?.title ?? []),
    ),
  }
}
