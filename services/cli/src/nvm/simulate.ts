import { amountText, assetAt } from '@nexus/cover/onchain/asset'
import { parseCalls } from '@nexus/governance/calls-file'
import { contractsOf, governanceOf } from '@nexus/governance/contracts'
import { readDecision } from '@nexus/governance/decisions'
import { asNvmReads, decodeCalls } from '@nexus/governance/decode'
import { ETHER, readMoney } from '@nexus/governance/money'
import { type Outcome, simulateAs } from '@nexus/governance/rail/simulate'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { openFork } from '@nexus/runtime/localchain/fork'
import { zeroAddress } from 'viem'
import { argsText, namer } from '../rail/text.ts'
import { readJson } from '../shared/files.ts'
import { type LookOptions, look } from '../shared/look.ts'
import type { Network } from '../shared/network.ts'
import { emit, listed, rows } from '../shared/output.ts'
import { unforkable } from '../shared/unforkable.ts'
import { callRows } from './actions.ts'
import { parseDecisionId } from './options.ts'

/** Runs the calls as the Safe. Votes, the guards and the constitution are not checked. @throws NexusError `refused` */
export async function simulateDecision(options: LookOptions & { decision?: string; calls?: string }): Promise<void> {
  if ((options.decision === undefined) === (options.calls === undefined))
    throw inputError('usage', 'nothing to simulate: give either --decision ID or --calls FILE')
  const id = options.decision === undefined ? null : parseDecisionId(options.decision)
  const wanted = options.calls === undefined ? null : await readJson(options.calls)
  await look(options, async network => {
    const { client, manifest } = network
    const { safe } = governanceOf(manifest)
    const contracts = contractsOf(manifest)
    const decision = id && (await readDecision(network, id))
    const calls = decision ? decision.calls : await decodeCalls(asNvmReads(network), parseCalls(wanted, contracts))
    const { number, timestamp } = await client.getBlock()
    const at = Math.max(Number(timestamp), decision?.readyAt ?? 0)
    const source = { url: `${client.transport.url}`, chainId: manifest.chainId, blockNumber: Number(number) }
    const fork = await openFork(source).catch(unforkable)
    const { refused, balances, roles } = await simulateAs(fork.request, safe, calls, at)
      .catch(unforkable)
      .finally(() => fork.close())
    if (refused) {
      const why = refused.reason ? `${refused.reason}(${refused.args.join(', ')})` : 'no known reason'
      const message = `call ${(refused.index ?? 0) + 1} would be refused, and so the whole decision: ${why}`
      throw verificationError('refused', message, { ...refused })
    }
    const nameOf = namer(contracts)
    // an award of the commons moves no token until it is collected
    const money = await readMoney(network, calls)
    const changes = await Promise.all(balances.map(one => changeText(network, one, nameOf(one.account))))
    emit(options.json === true, { blockNumber: number, at: formatUtcSeconds(at), balances, roles, money }, () =>
      rows(`Simulated execution at ${formatUtcSeconds(at)}`, [
        ...callRows(calls),
        ...listed('balances', changes.length > 0 ? changes : ['none changes at once']),
        ...listed(
          'pays or awards',
          money.map(({ to, assets, token }) => `${amountText(assets, token)} to ${nameOf(to)}`),
        ),
        ...listed(
          'roles',
          roles.map(({ contract, event, args }) => `${nameOf(contract)}: ${event} ${argsText(args)}`),
        ),
      ]),
    )
  })
}

async function changeText(network: Network, { token, change }: Outcome['balances'][number], who: string) {
  const unit = token === zeroAddress ? ETHER : await assetAt(network, token)
  return change > 0n ? `${who} gets ${amountText(change, unit)}` : `${who} loses ${amountText(-change, unit)}`
}
