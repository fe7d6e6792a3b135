/** One decision of the NVM certifies the file's models and opens its rail. */

import { amountText } from '@nexus/actions/asset'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { type Call, encodeCall } from '@nexus/governance/call'
import { componentRegistry } from '@nexus/governance/nips/read'
import { openingText } from '@nexus/governance/rail/opening-text'
import { openWithBudgetCall } from '@nexus/governance/rail/rail-file'
import { componentKinds } from '@nexus/governance/registry/component'
import { installedRelease } from '@nexus/governance/registry/installed'
import { inputError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { decodeFunctionData, slice } from 'viem'
import { wait, warning } from '../../engine/items.ts'
import { planRequest } from '../decision.ts'
import type { RailModel } from '../models.ts'
import { fact, type RailItem, send } from '../step.ts'
import type { RailWorld } from '../world.ts'

/** The certificate that a rail asks for. A higher conformance level needs a report, so only the seats state one. */
const CERTIFICATE = { level: 1, eql: 3, seconds: 720 * DAY }
/** The end of a certificate is rounded to this, so that the request stays the same from day to day. */
const MONTH = 30 * DAY
const SELECTOR_AND_ID_BYTES = 36

const isTakenDown = ({ component }: RailModel) =>
  ['suspended', 'delisted', 'withdrawn'].includes(`${component?.status}`)

export async function planModels({ network, models, pools }: RailWorld): Promise<RailItem[]> {
  return models.flatMap((model): RailItem[] => {
    const { key, name, installed, component, certifiedId } = model
    if (isTakenDown(model))
      return [
        warning(
          `the model ${name} is ${component?.status}, so the rail endorses no pool on it: see nexus registry show ${component?.componentId}`,
        ),
      ]
    if (
      certifiedId &&
      component &&
      pools.some(pool => pool.modelKeys.includes(key) && pool.seasonEndsAt >= component.expiresAt)
    )
      return [
        warning(
          `the certificate of ${name} ends on ${formatUtcSeconds(component.expiresAt)}, before the season does: ask a seat to renew it, because a rail endorses only pools on certified models`,
        ),
      ]
    if (component || !installed) return []
    const text = `propose the model ${name} to the registry`
    const args = [componentKinds.indexOf('model'), installedRelease(installed)]
    return [
      {
        kind: 'change',
        text,
        run: clerk => send(clerk, [{ label: text, ...componentRegistry(network), functionName: 'propose', args }]),
      },
    ]
  })
}

/** A renewal keeps the level that the seats have stated. */
const levelOf = ({ component }: RailModel): number => component?.conformanceLevel || CERTIFICATE.level

/** @throws NexusError `level-not-stated` */
function requireLevel({ file, catalogue }: RailWorld, model: RailModel): void {
  if (file.leastLevel <= levelOf(model)) return
  const { name, component, installed } = model
  const pack = catalogue.packs().find(({ models }) => models.some(({ codeHash }) => codeHash === installed?.codeHash))
  const propose = component
    ? ''
    : `nexus registry propose --pack ${pack?.id} --model ${installed?.id} --component-version ${installed?.version}, and then `
  throw inputError(
    'level-not-stated',
    `"leastLevel" is ${file.leastLevel}, and the model ${name} has no certificate of CL${file.leastLevel}. A rail asks only for CL${CERTIFICATE.level}, because a higher level needs a published report. Lower "leastLevel", or give the seats a report, for: ${propose}nexus registry certify ${component?.componentId ?? name} --cl ${file.leastLevel} --eql ${component?.eql || CERTIFICATE.eql} --expires DATE --reason-file REPORT --publish-reason`,
    { model: name, leastLevel: file.leastLevel },
  )
}

function certifyCalls({ network, now, terms }: RailWorld, models: readonly RailModel[]): Call[] {
  const expiresAt = now - (now % MONTH) + CERTIFICATE.seconds
  return models.flatMap(model => {
    const { component } = model
    if (!component) return []
    const args = [component.componentId, levelOf(model), component.eql || CERTIFICATE.eql, expiresAt, terms.reasonHash]
    return encodeCall({ label: 'certify', ...componentRegistry(network), functionName: 'certify', args })
  })
}

export async function planOpening(world: RailWorld): Promise<RailItem[]> {
  const { network, rail, file, budget, asset } = world
  const models = world.models.filter(model => !isTakenDown(model))
  const lacking = models.filter(({ certifiedId }) => !certifiedId)
  for (const model of lacking) requireLevel(world, model)
  const calls = certifyCalls(world, lacking)
  const text = [
    ...lacking.map(model => `certify ${model.name} at CL${levelOf(model)}`),
    ...(rail ? [] : ['open the rail']),
  ].join(' and ')
  const deciding = network.manifest.governance ? 'the seats decide' : "the network's admin decides"
  const later = calls.length < lacking.length ? [wait(`after this apply, ${deciding} to ${text}`)] : undefined
  if (rail) {
    const isSubject = ({ data }: Call) =>
      calls.some(call => data.startsWith(slice(call.data, 0, SELECTOR_AND_ID_BYTES)))
    const request = calls.length > 0 ? { text, calls, isSubject } : undefined
    return [...(await planRequest(world, 'opening')), ...(later ?? (await planRequest(world, 'models', request)))]
  }
  const packs = models.flatMap(({ component }) => component?.componentId ?? [])
  const terms = { ...world.terms, page: { ...world.terms.page, packs } }
  const opening = openWithBudgetCall(network, terms, budget)
  const isSubject = (call: Call) => call.to.toLowerCase() === opening.to.toLowerCase() && nameIn(call) === file.name
  const shown = {
    ...terms,
    page: { ...terms.page, packs: models.map(({ component }) => component?.componentId ?? '0x') },
  }
  return [
    fact(
      `The ${network.manifest.governance ? 'NVM' : 'admin'} is asked to ${openingText(shown)}. Its budget is ${amountText(budget.assets, asset)}. The dates of votes move with its decision`,
    ),
    {
      kind: 'permanent',
      text: `the name "${file.name}", and ${file.votes ? `votes by the token ${file.votes}` : 'one vote for each member'}`,
    },
    ...(later ?? (await planRequest(world, 'opening', { text, calls: [...calls, opening], isSubject }))),
  ]
}

function nameIn({ data }: Call): string | undefined {
  try {
    const { functionName, args } = decodeFunctionData({ abi: railFactoryAbi, data })
    return functionName === 'openRail' || functionName === 'openRailWithBudget' ? args[0].name : undefined
  } catch {
    return undefined // the factory refuses it too
  }
}
