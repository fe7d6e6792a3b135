import { writeFile } from 'node:fs/promises'
import { classByTable } from '@nexus/governance/class-table'
import { contractsOf, railsOf } from '@nexus/governance/contracts'
import { asRailReads, callLines, decodeCalls } from '@nexus/governance/decode'
import { openRailCall } from '@nexus/governance/rail/terms'
import { tryOpenRail } from '@nexus/governance/rail/try-open'
import { action } from '../shared/define.ts'
import { flag, optional, required } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { manifestOf, openNetwork } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit, listed, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { rawCalls } from './text.ts'

export const open = action({
  description:
    'Prepare the calls that open a new rail, for `nexus nvm open --calls`. Only the NVM can open a rail. With --rpc, the calls are simulated first.',
  example: '--terms river-rail.json --out calls.json',
  options: {
    terms: required('file', 'Name, founders, voting rules and other settings of the rail (JSON)'),
    asCalls: flag('Print only the calls'),
    out: optional('file', 'Write the calls to this file'),
    ...networkOptions,
    json: flag('Print one JSON document to stdout'),
  },
  async run(input) {
    const { out, rpc } = input
    const terms = await readJson(input.terms)
    const manifest = manifestOf(input)
    const call = openRailCall(railsOf(manifest).factory, terms)
    const className = rpc
      ? await asVerdict(async () => tryOpenRail(await openNetwork(input), call))
      : classByTable([call], contractsOf(manifest))
    const decoded = await decodeCalls(asRailReads(manifest), [call])
    const calls = rawCalls([call])
    const callsJson = JSON.stringify(calls, null, 2)
    if (out) await writeFile(out, `${callsJson}\n`)
    const about = rows('Open a rail by a decision of the NVM', [
      ...listed('calls', callLines(decoded)),
      ['class', className],
    ])
    process.stderr.write(`${about}\n`)
    if (input.asCalls) return emit(false, null, () => callsJson)
    emit(input.json === true, { calls, decoded: decoded[0], class: className, tried: rpc !== undefined }, () =>
      out ? `Wrote ${out}. Use it with \`nexus nvm open --calls ${out}\`.` : callsJson,
    )
  },
})
