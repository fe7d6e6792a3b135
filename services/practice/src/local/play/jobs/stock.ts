/** Fills what the jobs draw on. It moves no clock, so it runs while the visitor reads the first page. */
import { fundSafe } from '@nexus/governance/treasury/fund'
import { csvText } from '@nexus/kit/csv'
import { accounts } from '../../accounts.ts'
import { amount, testToken } from '../../faucet.ts'
import { USD } from '../../scenario.ts'
import { act } from '../act.ts'
import { voters } from '../community.ts'
import { samples } from '../protocol.ts'
import type { PlayDeps } from '../season.ts'
import { readProgress, updateProgress } from './job.ts'
import { publishPack } from './pack.ts'

const SAFE_ASSETS = 20_000n * USD
const COMMONS_ASSETS = 10_000n * USD

async function fillFunds(deps: PlayDeps): Promise<void> {
  const { layout, shell, rpc } = deps
  const { city } = accounts
  const { address, abi } = testToken(deps)
  await rpc.send(city, { address, abi, functionName: 'mint', args: [city.address, SAFE_ASSETS + COMMONS_ASSETS] })
  await act(deps, city, fundSafe, { amount: amount(SAFE_ASSETS), again: 'true' }) // also after an interruption
  await shell.send(city, ['commons', 'fund', amount(COMMONS_ASSETS)], { origin: 'A gift of the city' })
  const grants = voters.map(({ name, account }, index) => [name, account.address, `${200 + 25 * index}`])
  shell.write(`play/${samples.table}`, csvText([['name', 'address', 'amount'], ...grants]))
  await updateProgress(layout, { isStocked: true })
}

/** @param site the origin of the demo's pages */
export async function stockUp(deps: PlayDeps, site: string): Promise<void> {
  const { isStocked, hasPack } = readProgress(deps.layout)
  if (!isStocked) await fillFunds(deps)
  if (hasPack) return
  await publishPack(deps, site)
  await updateProgress(deps.layout, { hasPack: true })
}
