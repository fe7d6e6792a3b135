import { listComments } from '@nexus/governance/nips/comments'
import { findNip, listNips, listVersions, type Nip, nipStates } from '@nexus/governance/nips/read'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { hasNipRegistry, nipArgument, type Shown, timeOrNull } from '../legacy/nip/options.ts'
import * as legacy from '../legacy/nip/show.ts'
import { optional, required } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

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

const toLine = ({ nipId, state, specName, version, author }: Nip): string =>
  `${`${nipId}`.padStart(4)}  ${state.padEnd(10)}  ${author}  ${specName} ${version}`

export const list = query({
  description: 'List the proposals, with the state and the specification of each',
  example: '--state review',
  options: { state: optional('state', `Only proposals in this state: ${nipStates.join(', ')}`) },
  async read({ state }, network): Promise<Shown> {
    if (hasNipRegistry(network)) return legacy.list(network, state)
    if (state !== undefined && !nipStates.some(known => known === state))
      throw inputError('bad-state', `unknown state "${state}"; use one of: ${nipStates.join(', ')}`, { state })
    const nips = (await listNips(network)).filter(nip => !state || nip.state === state)
    const none = state
      ? 'No proposals found.'
      : 'No proposals found. `nexus nip submit-standards` submits the first ones.'
    return { document: nips.map(toDocument), text: nips.map(toLine).join('\n') || none }
  },
  ...printed,
})

export const show = query({
  description: 'Show a proposal and its review',
  example: '12 --out report.md',
  args: nipArgument,
  options: { out: optional('file', 'Write its text to this new file') },
  async read({ nipId, out }, network): Promise<Shown> {
    const noText = () => inputError('no-text', `the text of proposal ${nipId} is not on chain: leave out --out`)
    if (hasNipRegistry(network)) {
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
    if (hasNipRegistry(network)) return legacy.versions(network, spec)
    const nips = await listVersions(network, spec)
    const inForce = nips.find(({ state }) => state === 'final')
    return {
      document: { spec, inForce: inForce?.version ?? null, versions: nips.map(toDocument) },
      text:
        nips.map(nip => `${nip === inForce ? '*' : ' '}${toLine(nip)}`).join('\n') ||
        `No version of ${spec} has been ratified.`,
    }
  },
  ...printed,
})
