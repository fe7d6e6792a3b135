import { nipStates as oldStates } from '@nexus/governance/legacy/nip/nip'
import { listComments } from '@nexus/governance/nips/comments'
import { findNip, listNips, listVersions, type Nip, nipStates } from '@nexus/governance/nips/read'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import * as legacy from '../legacy/nip/show.ts'
import { optional, required } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAnyNipId } from './number.ts'
import { type Shown, timeOrNull } from './shown.ts'

const printed = { json: ({ document }: Shown) => document, text: ({ text }: Shown) => text }

const toDocument = ({ text: _, reviewEndsAt, ratification, ...nip }: Nip) => ({
  ...nip,
  reviewEndsAt: timeOrNull(reviewEndsAt),
  ratification: ratification && {
    by: ratification.by,
    at: formatUtcSeconds(ratification.at),
    expiresAt: formatUtcSeconds(ratification.expiresAt),
  },
})

type Listed = Pick<Nip, 'specName' | 'version' | 'author'> & { nipId: bigint | string; state: string }

// The frozen registry takes any name.
const toLine = ({ nipId, state, specName, version, author }: Listed): string =>
  `${`${nipId}`.padStart(4)}  ${state.padEnd(10)}  ${author}  ${printable(specName)} ${version}`

export const list = query({
  description: 'List the proposals, with the state and the specification of each',
  example: '--state review',
  options: { state: optional('state', `Only proposals in this state: ${nipStates.join(', ')}`) },
  async read({ state }, network): Promise<Shown> {
    const states = [...new Set<string>([...nipStates, ...(network.manifest.registries?.nip ? oldStates.slice(1) : [])])]
    if (state !== undefined && !states.includes(state))
      throw inputError('bad-state', `unknown state "${state}"; use one of: ${states.join(', ')}`, { state })
    const all = [...(await legacy.list(network)), ...(await listNips(network)).map(toDocument)]
    const nips = all.filter(nip => !state || nip.state === state)
    const none = state
      ? 'No proposals found.'
      : 'No proposals found. `nexus nip submit-standards` submits the first ones.'
    return { document: nips, text: nips.map(toLine).join('\n') || none }
  },
  ...printed,
})

export const show = query({
  description: 'Show a proposal and its review',
  example: '12 --out report.md',
  args: { nip: required('nip', 'Number of the proposal, as `nexus nip list` shows it', parseAnyNipId) },
  options: { out: optional('file', 'Write its text to this new file') },
  async read({ nip: { nipId, isOld }, out }, network): Promise<Shown> {
    const noText = () => inputError('no-text', `the text of proposal ${nipId} is not on chain: leave out --out`)
    if (isOld) {
      if (out) throw noText()
      return legacy.show(network, nipId)
    }
    const nip = await findNip(network, nipId)
    const comments = await listComments(network, nip.componentId)
    if (out) {
      if (!nip.text) throw noText()
      await requireAbsent(out)
      await writeFileDurably(out, nip.text)
    }
    const document = { ...toDocument(nip), comments }
    const { ratification: ratified, reviewEndsAt } = document
    const text = rows(`Proposal ${nipId}`, [
      ['state', nip.state],
      ['proposes', `${nip.specName} ${nip.version}`],
      ['author', nip.author],
      ['component', nip.componentId],
      ['text hash', nip.specHash],
      ...listed('also at', nip.uri ? [nip.uri] : []),
      ['review', reviewEndsAt ? `until ${reviewEndsAt}` : 'begins when its text is on chain'],
      ...listed('ratified', ratified ? [`${ratified.at} by ${ratified.by}, until ${ratified.expiresAt}`] : []),
      ...comments.map((one): Row => ['comment', `${one.author}: ${JSON.stringify(one.text)}`]),
    ])
    return { document, text }
  },
  ...printed,
})

export const versions = query({
  description: 'List the ratified versions of a specification, and mark the one that is in force',
  example: 'standards/report',
  args: { spec: required('spec', 'Name of the specification, such as standards/report') },
  async read({ spec }, network): Promise<Shown> {
    const nips = await listVersions(network, spec)
    const inForce = nips.find(({ state }) => state === 'final')
    const old = await legacy.versions(network, spec, nips.length > 0)
    const oldVersions = old.map(({ document }) => document)
    const { version = null } = inForce ?? oldVersions.find(one => one.inForce) ?? {}
    const lines = [...old.map(({ line }) => line), ...nips.map(nip => `${nip === inForce ? '*' : ' '}${toLine(nip)}`)]
    return {
      document: { spec, inForce: version, versions: [...oldVersions, ...nips.map(toDocument)] },
      text: lines.join('\n') || `No version of ${spec} has been ratified.`,
    }
  },
  ...printed,
})
