/** Money that waits in the commons for a recipient or a beneficiary. */
import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { amountValue } from '@nexus/kit/message'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, isAddressEqual } from 'viem'
import { say } from '../nvm/messages.ts'
import { collectAward, fetchIncome, releaseAward } from './actions.ts'
import { readAssetOrUnits } from './asset.ts'
import { fundOf, sources } from './fund.ts'

const PAGE = '#/decisions/commons'

const collect: DutyKind = { name: 'nvm.collectAward', role: 'holder', action: collectAward }
const release: DutyKind = { name: 'nvm.releaseAward', role: 'holder', action: releaseAward }
const income: DutyKind = { name: 'nvm.fetchIncome', role: 'holder', action: fetchIncome }
export const commonsKinds = [collect, release, income]

async function findAwardDuty({ chain, account, now }: DutyContext, awardId: Hex): Promise<Duty | undefined> {
  const about = { ...fundOf(chain), args: [awardId] } as const
  const [{ to, asset, assets, isAwaiting }, collectable, lapsesAt] = await Promise.all([
    chain.client.readContract({ ...about, functionName: 'awardOf' }),
    chain.client.readContract({ ...about, functionName: 'collectableAssets' }),
    chain.client.readContract({ ...about, functionName: 'lapsesAt' }),
  ])
  if (!isAddressEqual(to, account) || (isAwaiting ? now >= lapsesAt : collectable === 0n)) return undefined
  const amount = amountValue(isAwaiting ? assets : collectable, await readAssetOrUnits(chain, asset))
  return toDuty(isAwaiting ? release : collect, awardId, {
    task: say(isAwaiting ? 'releaseTask' : 'collectTask', { amount }),
    ifSilent: say('lapseSilent'),
    deadline: Number(lapsesAt),
    page: PAGE,
    input: { award: awardId },
  })
}

/** Anybody can pay in a false token, so only the manifest's tokens count. */
async function findIncomeDuties({ chain, readItem }: DutyContext, own: readonly number[]) {
  const found = [...new Set(Object.values(chain.manifest.assets))].flatMap(asset =>
    own.map(index =>
      readItem(`the income of the commons in ${asset}`, async () => {
        const call = { ...fundOf(chain), functionName: 'incomeOf', args: [asset, index] } as const
        const { passed, fetched } = await chain.client.readContract(call)
        if (passed === fetched) return undefined
        const source = `${sources[index]}`
        return toDuty(income, `${source}-${asset}`, {
          task: say('collectTask', { amount: amountValue(passed - fetched, await readAssetOrUnits(chain, asset)) }),
          ifSilent: say('fetchSilent'),
          deadline: null,
          page: PAGE,
          input: { asset, source },
        })
      }),
    ),
  )
  return Promise.all(found)
}

export async function findCommonsDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, account, readItem } = context
  const { client, manifest } = chain
  if (!manifest.commons) return []
  const fund = { ...fundOf(chain), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [made, redirected, shares] = await Promise.all([
    readEvents(client, { ...fund, eventName: 'AwardMade', args: { to: account } }),
    readEvents(client, { ...fund, eventName: 'AwardRedirected', args: { to: account } }),
    readEvents(client, { ...fund, eventName: 'ShareFixed', args: { beneficiary: account } }),
  ])
  // The compensation for a complaint is among the duties of that complaint.
  const own = made.filter(({ args }) => args.awarder !== manifest.grievance?.orders)
  const ids = new Set([...own, ...redirected].map(({ args }) => args.awardId))
  const [awards, incomes] = await Promise.all([
    Promise.all([...ids].map(id => readItem(`award ${id}`, () => findAwardDuty(context, id)))),
    shares.length > 0
      ? findIncomeDuties(
          context,
          shares.map(({ args }) => args.source),
        )
      : [],
  ])
  return [...awards, ...incomes].filter(duty => duty !== undefined)
}
