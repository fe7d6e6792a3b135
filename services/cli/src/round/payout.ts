import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { amountText } from '@nexus/cover/onchain/asset'
import { lineOf as lineOfRound } from '@nexus/funding/chain/line'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { toAccount } from 'viem/accounts'
import { act, type ReasonOptions, type RecordCall, reasonHashOf, type WriteOptions } from '../shared/act-by-role.ts'
import type { Row } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { type Deps, simulate } from '../shared/write.ts'
import { onRound, projectOf, type RoundView, roundAt, tokenOf } from './chain.ts'

/** @throws NexusError `other-result` */
export const lineOf = ({ round }: RoundView, projectId: number) => lineOfRound(round, projectId)

/** The payout of a call; undefined where there is nothing to pay. */
async function wouldPay(deps: Deps, { function: functionName, args }: RecordCall, round: Address): Promise<unknown> {
  const call = { label: functionName, address: round, abi: quadraticRoundAbi, functionName, args }
  return simulate(deps, call).catch(error => {
    if (error instanceof NexusError && error.details['reason'] === 'Rounds_NothingToPay') return undefined
    throw error
  })
}

/** All that is due to a project now: what was given to it in each token, and its match as far as it is released. */
export async function collect(text: string, project: string, options: WriteOptions & { to?: string }): Promise<void> {
  await act(options, async network => {
    const view = await roundAt(network, text)
    const { projectId, recipient } = projectOf(view, project)
    const to = options.to === undefined ? recipient : parseAddress(options.to)
    const { leaf, path } = lineOf(view, projectId)
    const wanted = [
      ...view.tokens.map((_, token) => ({
        token,
        call: onRound(view.address, 'collectContributed', [projectId, token, to]),
      })),
      { token: 0, call: onRound(view.address, 'collectMatch', [projectId, to, leaf, path]) },
    ]
    const deps: Deps = { network, account: toAccount(recipient), abi: eventsAndErrorsAbi }
    const paid: { token: number; call: RecordCall; assets: bigint }[] = []
    for (const one of wanted) {
      const assets = await wouldPay(deps, one.call, view.address)
      if (typeof assets === 'bigint') paid.push({ ...one, assets })
    }
    if (paid.length === 0)
      throw inputError('nothing-due', `project ${projectId} has nothing to collect now`, { projectId })
    return {
      title: 'Pay a project',
      calls: paid.map(({ call }) => call),
      effects: {
        ...{ round: view.address, projectId, to },
        pays: paid.map(({ call, token, assets }) => ({ what: call.function, token, assets })),
      },
      rows: [
        ['project', `${projectId} ${recipient}`],
        ['paid to', to],
        ...paid.map(
          ({ call, token, assets }): Row => [
            call.function === 'collectMatch' ? 'match' : 'donations',
            amountText(assets, tokenOf(view, token)),
          ],
        ),
      ],
    }
  })
}

export async function forfeit(text: string, project: string, options: WriteOptions & ReasonOptions): Promise<void> {
  const reason = await reasonHashOf(options)
  await act(options, async network => {
    const view = await roundAt(network, text)
    const { projectId, recipient } = projectOf(view, project)
    const { leaf, path } = lineOf(view, projectId)
    return {
      title: 'Cancel the milestone payments that are not released yet',
      calls: [onRound(view.address, 'forfeit', [projectId, leaf, path, reason])],
      effects: { round: view.address, projectId, recipient, reasonHash: reason },
      rows: [
        ['project', `${projectId} ${recipient}`],
        ['reason hash', reason],
      ],
      only: view.terms.reviewer,
      result: assets => ({
        effects: { assets },
        rows: [['left over', amountText(assets as bigint, tokenOf(view, 0))]], // what forfeit returns
      }),
    }
  })
}
