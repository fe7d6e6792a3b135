import type { DecodedCall } from '../decode.ts'
import { changesSafeguard } from '../sentences/safeguards.ts'

const names = {
  'EvidenceRegistry.pause': 'act.pause-evidence',
  'EvidenceRegistry.extendPause': 'act.extend-pause',
  'EvidenceRegistry.voidDisputed': 'act.void',
  'EvidenceRegistry.rule': 'act.rule',
  'EvidenceHearings.voidDisputed': 'act.void',
  'EvidenceHearings.rule': 'act.rule',
  'EvidenceRegistry.announceConfiguration': 'act.operators',
  'OperatorBonds.announce': 'act.operators',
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
} as const

/** Plain names of the most important powers, by contract and function. Each is the key of a text. */
export const actNames: Readonly<Record<string, (typeof names)[keyof typeof names]>> = names

/** The calls that do something, the most dangerous first. What is only carried along, such as a citation, is left out. */
export const mainCalls = (calls: readonly DecodedCall[]): DecodedCall[] =>
  calls
    .flatMap(call => (call.carries?.length ? call.carries : [call]))
    .filter(({ contract }) => contract !== 'EvidenceGuard' && contract !== 'EffectsGuard')
    .toSorted((a, b) => Number(changesSafeguard(b)) - Number(changesSafeguard(a)))

/** Whether calls are several payments and nothing else, so that their total can stand for them. */
export function isTable(calls: readonly DecodedCall[]): boolean {
  const main = mainCalls(calls)
  const isPayment = ({ contract, function: signature, value }: DecodedCall) =>
    value === 0n && /^(Asset\.transfer|RailTreasury\.spend)\(/.test(`${contract?.split(':')[0]}.${signature}`)
  return main.length > 1 && main.every(isPayment)
}
