/** A cooperative complains of its insurer. The visitor is the first arbiter of the panel, and the keeper moves the case on. */
import { readFileSync } from 'node:fs'
import { joinRegister } from '@nexus/governance/grievance/actions/register'
import { arbiterBond, type CaseStanding, caseStanding, listArbiters } from '@nexus/governance/grievance/case'
import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import { packSealed } from '@nexus/governance/grievance/sealed-link'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { type Account, accounts, allArbiters } from '../../accounts.ts'
import { endow } from '../../commons/endow.ts'
import { arbiterAt } from '../../commons/hear-case.ts'
import { amount, testToken } from '../../faucet.ts'
import { decide } from '../../governance/dispute.ts'
import { institutions } from '../../institutions.ts'
import { USD } from '../../scenario.ts'
import { act } from '../act.ts'
import { complainant } from '../community.ts'
import type { MoveDeps } from '../pass-season.ts'
import { mintQuickly } from '../quick.ts'
import { type PlayDeps, waitFor } from '../season.ts'
import { type Job, readProgress, updateProgress } from './job.ts'
import { concludeVotes } from './season-tasks.ts'

const CLAIM_ASSETS = 800n * USD
/** It covers the bond of a complaint. */
const PURSE_ASSETS = 100n * USD
const WORDS = {
  claim: 'Our maize dried up, and the cover paid nothing. The gauge stands 40 km away, and the seller never said so.',
  answer: 'The terms name the gauge and its place. It measured normal rain, so nothing was due.',
}
/** One colleague would give all and the other nothing, so the visitor's vote is the ruling. */
const COLLEAGUES = [
  { ruling: { uphold: 4 }, reasons: 'The seller should have warned of the distance.' },
  { ruling: { dismiss: true }, reasons: 'The terms were clear.' },
] as const

/** The seats accredit the arbiters, who then join. The keeper lists them a week later. */
async function enlistArbiters(deps: PlayDeps): Promise<void> {
  const { shell, clock, rpc } = deps
  const joined = new Set((await listArbiters(deps)).map(({ arbiter }) => arbiter))
  const missing = allArbiters.filter(({ address }) => !joined.has(address))
  if (missing.length > 0) {
    const why = 'They are certified mediators'
    const calls = await shell.calls(`credential issue ${missing.map(({ address }) => address).join(' ')}`, {
      until: formatUtcSeconds((await clock.nowSeconds()) + 4 * 365 * DAY).slice(0, 10),
      reason: why,
      'as-calls': true,
    })
    await decide(deps, institutions(deps), { why, calls, aepIds: [] })
    await endow(rpc, missing)
    const { bondAssets } = await arbiterBond(deps)
    for (const arbiter of missing) {
      await mintQuickly(deps, arbiter.address, bondAssets)
      await act(deps, arbiter, joinRegister, {})
    }
    await clock.moveBy(7 * DAY)
  }
  await waitFor('the keeper to list the arbiters', async () => (await listArbiters(deps)).every(one => one.listed))
  await clock.moveBy(DAY)
}

const wordsFile = (caseId: bigint, side: keyof typeof WORDS) => `cases/${caseId}/${side}.txt`

async function fileCase(deps: PlayDeps): Promise<void> {
  const { shell, client, rpc, layout } = deps
  const { account } = complainant
  const caseId = (await client.readContract({ ...grievanceContracts(deps).rail, functionName: 'caseCount' })) + 1n
  await endow(rpc, [account])
  await mintQuickly(deps, account.address, PURSE_ASSETS)
  await shell.send(account, 'complaint open', {
    respondent: accounts.underwriter.address,
    compensation: amount(CLAIM_ASSETS),
    'claim-file': shell.write(wordsFile(caseId, 'claim'), WORDS.claim),
  })
  await updateProgress(layout, { caseId: `${caseId}` })
}

function readCase(deps: PlayDeps): Promise<CaseStanding> {
  const { caseId } = readProgress(deps.layout)
  if (!caseId) throw new Error('the complaint of the jobs is not filed yet')
  return caseStanding(deps, BigInt(caseId))
}

const waitForKeeper = (deps: PlayDeps, { caseId, state }: CaseStanding) =>
  waitFor(`the keeper to advance case ${caseId}`, async () => (await readCase(deps)).state !== state)

/** The seller answers, the sides do not settle, and the lot is drawn. */
async function reachHearing(deps: PlayDeps): Promise<void> {
  const { shell, clock, rpc, client } = deps
  const { caseId, state, answered } = await readCase(deps)
  if (state === 'answering' && !answered)
    await shell.send(accounts.underwriter, `complaint answer ${caseId}`, {
      'answer-file': shell.write(wordsFile(caseId, 'answer'), WORDS.answer),
    })
  for (
    let now = await readCase(deps);
    ['answering', 'mediating', 'drawing'].includes(now.state);
    now = await readCase(deps)
  ) {
    if (now.state === 'drawing')
      while ((await client.getBlockNumber({ cacheTime: 0 })) <= now.drawBlock) await rpc.request('evm_mine')
    else await clock.moveTo(now.deadline)
    await waitForKeeper(deps, now)
  }
}

const panelOf = ({ seats, instance }: CaseStanding) => seats.filter(seat => seat.instance === instance)

/** The arbiter whom the visitor plays; undefined until a panel is drawn. */
export async function findPlayedArbiter(deps: PlayDeps): Promise<Account | undefined> {
  const [first] = readProgress(deps.layout).caseId ? panelOf(await readCase(deps)) : []
  return first && arbiterAt(first.arbiter)
}

async function letColleaguesVote(deps: PlayDeps): Promise<void> {
  const { shell, layout } = deps
  for (const step of ['seated', 'committed'] as const) {
    const standing = await readCase(deps)
    const { caseId, instance } = standing
    for (const [index, { arbiter, state }] of panelOf(standing).slice(1).entries()) {
      if (state !== step) continue
      const { ruling, reasons } = COLLEAGUES[index % 2 === 0 ? 0 : 1]
      const file = shell.relative(layout.files('cases', `${caseId}`, `ruling-${instance}-${index}.json`))
      if (step === 'committed') await shell.send(arbiterAt(arbiter), `complaint reveal ${caseId}`, { file })
      else
        await shell.send(arbiterAt(arbiter), `complaint commit ${caseId}`, {
          ...ruling,
          file,
          'reasons-file': shell.write(`cases/${caseId}/reasons-${instance}-${index}.txt`, reasons),
        })
    }
  }
}

async function letAppealTimePass(deps: PlayDeps, standing: CaseStanding): Promise<void> {
  const { balanceOf } = testToken(deps)
  const before = await balanceOf(standing.complainant)
  await deps.clock.moveTo(standing.deadline)
  await waitForKeeper(deps, standing)
  const { dueAssets } = await readCase(deps)
  await waitFor(
    'the keeper to pay the award',
    async () => (await balanceOf(standing.complainant)) - before >= dueAssets,
  )
}

/** The sides send the arbiters a link with their words, which never go on chain. */
function linkTo({ layout }: PlayDeps, { caseId, answered }: CaseStanding): string {
  const words = (answered ? (['claim', 'answer'] as const) : (['claim'] as const)).map(side => {
    const salt = readFileSync(layout.files(`${wordsFile(caseId, side)}.salt`), 'utf8').trim() as Hex // as the command wrote it
    return `${side}=${packSealed({ text: WORDS[side], salt })}`
  })
  return `#/complaint/${caseId}?${words.join('&')}`
}

export const ruleOnComplaint: Job = {
  async prepare(deps: MoveDeps) {
    if (!readProgress(deps.layout).caseId) {
      await concludeVotes(deps)
      await enlistArbiters(deps)
      await fileCase(deps)
    }
    await reachHearing(deps)
  },
  async read(deps) {
    const standing = await readCase(deps)
    const at = { role: 'arbiter', page: linkTo(deps, standing) } as const
    const [own, ...colleagues] = panelOf(standing)
    if (standing.state === 'closed') return { ...at, step: 'closed', isDone: true }
    if (standing.state === 'appealable')
      return { ...at, step: 'ruled', proceed: () => letAppealTimePass(deps, standing) }
    if (standing.state !== 'hearing') return { ...at, step: 'appealed', proceed: () => reachHearing(deps) }
    if (own?.state === 'seated') return { ...at, step: 'seal' }
    if (colleagues.some(({ state }) => state === 'seated' || state === 'committed'))
      return { ...at, step: 'sealed', proceed: () => letColleaguesVote(deps) }
    return { ...at, step: own?.state === 'committed' ? 'reveal' : 'counting' }
  },
}
