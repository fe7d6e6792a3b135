import { type Asset, amountText } from '@nexus/actions/asset'
import type { CaseView } from '@nexus/governance/grievance/case'
import { rulingText } from '@nexus/governance/grievance/ruling'
import { formatUtcSeconds } from '@nexus/kit/time'

type Args = Record<string, unknown>

const amount = (value: unknown, token: Asset): string => amountText(value as bigint, token)
const until = (value: unknown): string => formatUtcSeconds(Number(value))

/** Events of a case in words; null where another event of the same step says it already. */
const words: Record<string, (args: Args, token: Asset) => string | null> = {
  CaseOpened: ({ filer }) => `opened by ${filer}`,
  CaseClaim: () => null,
  CaseFixed: ({ waived, bondAssets }, token) =>
    waived ? 'no bond was asked for' : `bond of ${amount(bondAssets, token)} paid`,
  CaseAdvanced: () => null,
  CaseTakenOver: ({ complainant }) => `taken over by ${complainant}`,
  CaseAnswered: ({ answerHash }) => `answered by the respondent (hash ${answerHash})`,
  ExhibitFiled: ({ by, exhibit, aep }) => `evidence from ${by}: ${aep ? 'pack' : 'hash'} ${exhibit}`,
  ExhibitStruck: ({ aepId }) => `evidence pack ${aepId} became void`,
  PanelDrawn: ({ arbiters }) => `arbiters drawn: ${(arbiters as string[]).join(', ')}`,
  PanelTooSmall: ({ free, size }) => `only ${free} of ${size} arbiters were free`,
  RulingCommitted: ({ arbiter }) => `sealed vote of ${arbiter}`,
  RulingRevealed: ({ arbiter, ruling }) => `vote of ${arbiter}: ${rulingText(Number(ruling))}`,
  Recused: ({ arbiter }) => `${arbiter} stepped down as arbiter`,
  PanelRuled: ({ ruling }) => `ruling: ${rulingText(Number(ruling))}`,
  CaseAppealed: ({ appellant }) => `appeal by ${appellant}`,
  CaseSettled: ({ assets }, token) => `settled: the respondent pays ${amount(assets, token)}`,
  CaseClosed: ({ paidAssets, dueAssets }, token) =>
    `closed: ${amount(paidAssets, token)} paid by the respondent${dueAssets === 0n ? '' : `, ${amount(dueAssets, token)} due from the commons`}`,
  ArbitersPaid: ({ arbiters, assetsEach }, token) => `${arbiters} arbiters got ${amount(assetsEach, token)} each`,
  OrderIssued: () => null,
  OrderDone: () => null,
  CompensationAwarded: ({ assets, stillDueAssets }, token) =>
    `${amount(assets, token)} awarded from the commons, ${amount(stillDueAssets, token)} still due`,
  Apologised: ({ uri }) => `apology published: ${uri}`,
  CorrectionOrdered: ({ aepId }) => `evidence pack ${aepId} has to be corrected`,
  CorrectionProved: ({ revision }) => `corrected by evidence pack ${revision}`,
}

/** Oldest first. An event without words is shown as the contract names it. */
export const historyRows = ({ timeline }: Pick<CaseView, 'timeline'>, token: Asset): [string, string][] =>
  timeline.flatMap(({ at, event, args }): [string, string][] => {
    const say = words[event]
    const text = say
      ? say(args, token)
      : `${event} ${Object.entries(args)
          .map(([name, value]) => `${name}=${value}`)
          .join(' ')}`
    return text === null ? [] : [[until(at), text]]
  })
