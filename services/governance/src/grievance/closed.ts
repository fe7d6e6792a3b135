import { amountText, assetAt } from '@nexus/actions/asset'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { zeroAddress } from 'viem'
import { owedTo } from './accounts.ts'
import { readUnheardAppeal } from './appeal.ts'
import type { CaseStanding } from './case.ts'
import { readCaseMoney } from './case-money.ts'
import { grievanceContracts } from './contracts.ts'
import { paymentsTo, unpaidText } from './payments.ts'

type Closed = Pick<CaseStanding, 'caseId' | 'outcome' | 'instance' | 'ruling' | 'complainant' | 'filer'>

/** How a case ended. */
export const outcomeText = ({ outcome, ruling }: Closed): string =>
  ({
    none: 'Nothing happens any more.',
    withdrawn: 'The complaint was withdrawn.',
    settled: 'Both sides agreed.',
    dismissed: 'The arbiters dismissed the complaint. The bond is lost.',
    upheld: `The complainant won (${ruling}).`,
    unheard: 'The case ended without a ruling.',
  })[outcome]

/** How a case ended, and where its money is now. */
export async function closedText(chain: SmallChainReader, one: Closed): Promise<string> {
  const texts = await Promise.all([endText(chain, one), one.instance > 1 && appealText(chain, one)])
  return texts.filter(Boolean).join(' ')
}

async function appealText(chain: SmallChainReader, one: Closed): Promise<string | null> {
  const payments = await paymentsTo(chain, one.complainant)
  const [token, { appeal }] = await Promise.all([assetAt(chain, payments.asset), readCaseMoney(chain, one, payments)])
  if (!appeal) return null
  const state = {
    sent: 'was returned',
    ready: `is returned: \`nexus complaint collect ${appeal.appellant}\` pays it out`,
    lost: 'is lost',
  }[appeal.state]
  return `The appeal's bond of ${amountText(appeal.assets, token)} ${state}.`
}

async function endText(chain: SmallChainReader, one: Closed): Promise<string> {
  const outcome = outcomeText(one)
  switch (one.outcome) {
    case 'withdrawn':
      return `${outcome} ${await bondText(chain, one)}`
    case 'unheard':
      return `${outcome} ${await whyUnheard(chain, one)} ${await bondText(chain, one)} The same complaint can be made again.`
    case 'settled':
      return `${outcome} ${await moneyText(chain, one)}`
    case 'upheld':
      return `${outcome}${await unheardNote(chain, one)} ${await moneyText(chain, one)}`
    default:
      return outcome
  }
}

async function unheardNote(chain: SmallChainReader, { caseId, instance }: Closed): Promise<string> {
  if (instance === 1) return ''
  const { panels } = grievanceContracts(chain)
  const { size, revealed } = await chain.client.readContract({ ...panels, functionName: 'panelOf', args: [caseId, 2] })
  if (2 * revealed > size || (await readUnheardAppeal(chain)) !== 'keeps-unanimous') return ''
  return " The appeal was not heard, so the unanimous award stands as far as the respondent's bond paid it. The rest has lapsed, and can be claimed in a new complaint."
}

async function bondText(chain: SmallChainReader, { filer }: Closed): Promise<string> {
  return (await owedTo(chain, filer)) === 0n
    ? 'No bond is left to collect.'
    : `The bond is returned: \`nexus complaint collect ${filer}\` pays it out.`
}

async function whyUnheard(chain: SmallChainReader, { caseId, instance }: Closed): Promise<string> {
  const { client, manifest } = chain
  const { rail, panels } = grievanceContracts(chain)
  const [{ size, revealed }, { appellant }] = await Promise.all([
    client.readContract({ ...panels, functionName: 'panelOf', args: [caseId, instance] }),
    client.readContract({ ...rail, functionName: 'grievanceOf', args: [caseId] }),
  ])
  const second =
    appellant === zeroAddress
      ? 'The first panel revealed no vote, so a second was needed.'
      : 'The appeal was not heard, so the first ruling does not count.'
  if (revealed > 0) return `${second} Only ${revealed} of ${size} arbiters revealed a vote.`
  if (size > 0) return `${second} No arbiter revealed a vote.`
  const [failed] = await readEvents(client, {
    ...panels,
    eventName: 'PanelTooSmall',
    args: { caseId },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const)
  const draw = failed
    ? `Only ${failed.args.free} of ${failed.args.size} arbiters were free.`
    : 'Nobody drew the arbiters in time.'
  return instance === 1 ? draw : `${second} ${draw}`
}

/** The ledger keeps one balance for all cases of an account, so the amount to collect is that of the account. */
async function moneyText(chain: SmallChainReader, one: Closed): Promise<string> {
  const { complainant } = one
  const payments = await paymentsTo(chain, complainant)
  const [token, { sentAssets, lapsedAssets, unpaid, deposit }] = await Promise.all([
    assetAt(chain, payments.asset),
    readCaseMoney(chain, one, payments),
  ])
  const ready = payments.bondAssets + payments.commonsAssets
  const sentences = unpaid ? [unpaidText(unpaid, token)] : []
  if (ready > 0n)
    sentences.unshift(
      `\`nexus complaint collect ${complainant}\` pays out ${amountText(ready, token)} now, for all cases of the complainant.`,
    )
  return [
    sentAssets > 0n && `${amountText(sentAssets, token)} was sent to the complainant.`,
    deposit?.state === 'sent' && `The bond of ${amountText(deposit.assets, token)} was returned.`,
    lapsedAssets > 0n && `${amountText(lapsedAssets, token)} has lapsed, because nobody collected it in time.`,
    sentences.join(' ') || 'Nothing is due any more, and nothing is left to collect.',
  ]
    .filter(Boolean)
    .join(' ')
}
