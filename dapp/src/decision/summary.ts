import type { DecodedCall } from '@nexus/governance/decode'
import { PUBLIC_ROLE } from '@nexus/governance/effects/names'
import { powersGiven } from '@nexus/governance/powers/given'
import { changesSafeguard } from '@nexus/governance/sentences/safeguards'
import type { MessageKey, Say } from '../words/messages.ts'

/** Plain names of the most important powers, by contract and function. */
const acts: Readonly<Record<string, MessageKey>> = {
  'EvidenceRegistry.pause': 'act.pause-evidence',
  'EvidenceRegistry.extendPause': 'act.extend-pause',
  'EvidenceRegistry.voidDisputed': 'act.void',
  'EvidenceRegistry.rule': 'act.rule',
  'EvidenceHearings.voidDisputed': 'act.void',
  'EvidenceHearings.rule': 'act.rule',
  'EvidenceRegistry.announceConfiguration': 'act.operators',
  'CoverProducts.pause': 'act.pause-sales',
  'CoverProducts.extendPause': 'act.extend-pause',
  'CoverProducts.endSales': 'act.end-sales',
  'Facilities.pause': 'act.pause-sales',
  'Facilities.extendPause': 'act.extend-pause',
  'Facilities.endSales': 'act.end-sales',
  'PolicyBook.pause': 'act.pause-covers',
  'PolicyBook.extendPause': 'act.extend-pause',
  'CoverBook.pause': 'act.pause-covers',
  'CoverBook.extendPause': 'act.extend-pause',
  'PolicyBook.listPool': 'act.pool',
  'CoverBook.listPool': 'act.pool',
  'RiskPool.setUnderwriter': 'act.underwriter',
  'RiskPool.removeUnderwriter': 'act.underwriter',
  'SeasonPool.setUnderwriter': 'act.underwriter',
  'SeasonPool.removeUnderwriter': 'act.underwriter',
  'ComponentRegistry.certify': 'act.certify',
  'ComponentRegistry.suspend': 'act.suspend',
  'ComponentRegistry.delist': 'act.suspend',
  'RailFactory.openRail': 'act.rail',
  'RailFactory.openRailWithBudget': 'act.rail',
  'RailBook.setFee': 'act.fee',
  'RailMembership.admit': 'act.members',
  'RailMembership.remove': 'act.members',
  'RoundFactory.openRound': 'act.round',
  'CommonsFund.grant': 'act.grant',
  'CommonsFund.stream': 'act.grant',
  'CommonsFund.pledge': 'act.grant',
  'CommonsFund.revoke': 'act.revoke',
  'Asset.transfer': 'act.money',
  'RailTreasury.pay': 'act.grant',
  'AccessManager.grantRole': 'act.power',
  'AccessManager.revokeRole': 'act.power',
  'AccessManager.setRoleAdmin': 'act.power',
  'AccessManager.setTargetFunctionRole': 'act.power',
  'NexusValidationModule.grantSeat': 'act.seat',
  'NexusValidationModule.replaceSeat': 'act.seat',
}

/** One sentence for each thing that calls do, the most dangerous first: many people read only that. What is only carried along, such as a citation, is left to the details. */
export function summaryOf(
  { say }: { say: Say },
  calls: readonly DecodedCall[],
  titleOf?: (act: string, call: DecodedCall, general: string | undefined) => string | undefined,
): string[] {
  const done = calls.flatMap(call => (call.carries?.length ? call.carries : [call]))
  const sentences = done
    .filter(({ contract }) => contract !== 'EvidenceGuard' && contract !== 'EffectsGuard')
    .toSorted((a, b) => Number(changesSafeguard(b)) - Number(changesSafeguard(a)))
    .map(call => {
      const { contract, function: signature, data, args } = call
      const name = signature?.split('(')[0]
      const act = `${contract?.split(':')[0]}.${name}`
      const known = acts[act]
      if (name === 'setTargetFunctionRole' && args[2]?.value === PUBLIC_ROLE) return say('act.everyone')
      const general = known && say(known)
      const title = titleOf?.(act, call, general) ?? general
      if (title) return title
      if (contract && name) return say('act.other', { function: name, contract })
      return say(data === '0x' ? 'act.money' : 'act.unknown')
    })
  const givesControl = powersGiven(calls).some(({ kind }) => kind === 'everything')
  return [...new Set([...(givesControl ? [say('act.control')] : []), ...sentences])]
}
