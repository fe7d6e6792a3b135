import { componentStatuses } from '@nexus/chain/states'
import { isRecalled } from '@nexus/evidence/recall/code'
import {
  type ComponentView,
  componentKinds,
  findComponent,
  listComponents,
  parseKind,
  recallEffects,
  viewComponent,
} from '@nexus/governance/registry/component'
import { type Exposure, readExposure } from '@nexus/governance/registry/exposure'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { optional, required } from '../shared/fields.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { exposureJson, exposureRows } from './exposure.ts'

const STATUSES = componentStatuses.slice(1).join(', ')

function parseStatus(status: string): string {
  if (componentStatuses.some(known => known === status)) return status
  throw inputError('bad-status', `unknown status "${status}"; use one of: ${STATUSES}`, { status })
}

const timeOrNull = (seconds: number) => (seconds === 0 ? null : formatUtcSeconds(seconds))

const withTimes = <T extends { expiresAt: number }>(one: T) => ({ ...one, expiresAt: timeOrNull(one.expiresAt) })

export const list = query({
  description: 'List the components with their status and levels',
  example: '--kind model --status certified',
  options: {
    kind: optional('kind', `Only this kind: ${componentKinds.join(', ')}`, parseKind),
    status: optional('status', `Only this status: ${STATUSES}`, parseStatus),
  },
  read: async ({ kind, status }, network) =>
    (await listComponents(network)).filter(one => (!kind || one.kind === kind) && (!status || one.status === status)),
  json: all => all.map(withTimes),
  text: all =>
    all.length === 0
      ? 'No components found.'
      : all
          .map(
            one =>
              `${one.status.padEnd(9)}  ${one.kind.padEnd(11)}  ${one.conformanceLevel ? `CL${one.conformanceLevel} EQL${one.eql}` : '–       '}  ${printable(one.name)}@${one.version}  ${one.componentId}`,
          )
          .join('\n'),
})

export const show = query({
  description:
    'Show a component: its certificate, any case against it, the covers and feeds that rest on it, and its history',
  example: 'seismic@1.1.0',
  args: { component: required('component', 'ID of the component, NAME@VERSION, or NAME for its latest version') },
  async read({ component }, network) {
    const found = await findComponent(network, component, { latest: true })
    const [view, exposure] = await Promise.all([viewComponent(network, found), readExposure(network, found)])
    return { ...view, exposure }
  },
  json: view => ({
    ...withTimes(view),
    exposure: exposureJson(view.exposure),
    certifiedAt: timeOrNull(view.certifiedAt),
    case: view.case && {
      ...view.case,
      openedAt: formatUtcSeconds(view.case.openedAt),
      suspendedUntil: timeOrNull(view.case.suspendedUntil),
      nextUrgentAt: timeOrNull(view.case.nextUrgentAt),
    },
    history: view.history.map(one => ({ ...one, at: formatUtcSeconds(one.at) })),
  }),
  text: componentText,
})

function componentText(view: ComponentView & { exposure: Exposure }): string {
  const { case: found } = view
  const ifSet = (name: string, value: string | null): [string, string][] => (value === null ? [] : [[name, value]])
  const about: Row[] = [
    ['status', view.status],
    ['publisher', view.publisher],
    ...ifSet('maintainer', view.maintainer),
    ...ifSet(
      'certified',
      view.certifier &&
        `CL${view.conformanceLevel}, EQL${view.eql}, by ${view.certifier}, ${formatUtcSeconds(view.certifiedAt)} to ${formatUtcSeconds(view.expiresAt)}`,
    ),
    ...ifSet('effect', isRecalled(view.status) ? recallEffects[view.kind] : null),
    ['content hash', `${view.contentHash}${view.holdsContent ? '' : ' (not certified, or held by another component)'}`],
    ['SBOM hash', view.sbomHash],
    ['download', view.uri],
    ...ifSet(
      'case',
      found &&
        `${found.state}, opened ${formatUtcSeconds(found.openedAt)}, ${found.answered ? 'answered' : 'not answered'}${found.suspendedUntil ? `, suspended until ${formatUtcSeconds(found.suspendedUntil)}` : ''}`,
    ),
    ...exposureRows(view.exposure),
    ...view.feeds.map(({ feedId, cap, inLine }): [string, string] => [
      'linked feed',
      `${feedId} ${cap === 4 ? 'not capped' : `capped at level ${cap}`}${inLine ? '' : `, but its model now allows ${view.mostEql}: run \`nexus registry enforce ${feedId}\``}`,
    ]),
    ...view.history.map(({ event, at, by, reasonHash }): [string, string] => [
      'history',
      `${formatUtcSeconds(at)} ${event}${by ? ` by ${by}` : ''}${reasonHash ? `, reason ${reasonHash}` : ''}`,
    ]),
  ]
  return rows(`${view.kind} ${view.name}@${view.version}  ${view.componentId}`, about)
}
