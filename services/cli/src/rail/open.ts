import { writeFile } from 'node:fs/promises'
import { RAIL_FILE_VERSION, readFeatures } from '@nexus/actions/rail-features'
import { leavesOut } from '@nexus/chain/systems'
import { classByTable } from '@nexus/governance/class-table'
import { contractsOf, railsOf } from '@nexus/governance/contracts'
import { asRailReads, callLines, decodeCalls } from '@nexus/governance/decode'
import { hasBudgets } from '@nexus/governance/rail/budget'
import { addRailWords } from '@nexus/governance/rail/consent'
import { nameConsenter } from '@nexus/governance/rail/consenter'
import { refusePrivateCharter } from '@nexus/governance/rail/file/private-charter'
import { findModels } from '@nexus/governance/rail/models'
import { assembleCharter, planRailOpening, toOpeningFile } from '@nexus/governance/rail/rail-file'
import { openRailCall } from '@nexus/governance/rail/terms'
import { tryOpenRail } from '@nexus/governance/rail/try-open'
import { action } from '../shared/define.ts'
import { flag, optional, required } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { manifestOf, openNetwork, withChainErrors } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit, listed, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { charterDeps } from './charter.ts'
import { rawCalls } from './text.ts'

const NO_BUDGET = `a file of version 1 gives the rail no budget, and of its fees only "premium" has an effect. See version ${RAIL_FILE_VERSION} in docs/reference/rail-file.md`

export const open = action({
  description:
    'Prepare the calls that open a new rail, for `nexus nvm open --calls`. Only the seats can open a rail, or the admin of a network without seats. With a network, the calls are simulated first.',
  example: '--terms river-rail.json --out calls.json',
  options: {
    terms: required(
      'file',
      'Name, founders, voting rules, budget, fee and packs of the rail (JSON, described in docs/reference/rail-file.md)',
    ),
    asCalls: flag('Print only the calls'),
    out: optional('file', 'Write the calls to this file'),
    ...networkOptions,
    json: flag('Print one JSON document to stdout'),
  },
  async run(input) {
    const { out, rpc } = input
    const terms = await readJson(input.terms)
    const opening = readFeatures(terms).hasBudget ? toOpeningFile(terms) : undefined
    const manifest = manifestOf(input)
    const network = rpc || opening ? await openNetwork(input) : undefined
    const call =
      network && opening
        ? await withChainErrors(() =>
            planRailOpening(network, opening, {
              ...charterDeps(input.terms),
              findModels: name => findModels(network, name),
            }),
          )
        : openRailCall(railsOf(manifest).factory, terms)
    if (network && opening)
      await refusePrivateCharter(network, await assembleCharter(opening, charterDeps(input.terms)), terms)
    const className = network
      ? await asVerdict(() => tryOpenRail(network, call))
      : classByTable([call], contractsOf(manifest))
    const plain = await decodeCalls(asRailReads(manifest), [call])
    const decoded = network ? await withChainErrors(() => addRailWords(network, plain)) : plain
    const lacksBudget = network && !opening && (await withChainErrors(() => hasBudgets(network)))
    const calls = rawCalls([call])
    const callsJson = JSON.stringify(calls, null, 2)
    if (out) await writeFile(out, `${callsJson}\n`)
    const about = rows(`Open a rail by a decision of the ${nameConsenter(manifest)}`, [
      ...listed('calls', callLines(decoded)),
      ['class', className],
      ...listed('note', lacksBudget ? [NO_BUDGET] : []),
      ...listed(
        'charter',
        opening
          ? [`the calls have only its hash. Publish its text: nexus rail charter publish --terms ${input.terms}`]
          : [],
      ),
    ])
    process.stderr.write(`${about}\n`)
    if (input.asCalls) return emit(false, null, () => callsJson)
    const command = leavesOut(manifest, 'nvm') ? 'deploy apply' : 'nvm open'
    emit(input.json === true, { calls, decoded: decoded[0], class: className, tried: network !== undefined }, () =>
      out ? `Wrote ${out}. Use it with \`nexus ${command} --calls ${out}\`.` : callsJson,
    )
  },
})
