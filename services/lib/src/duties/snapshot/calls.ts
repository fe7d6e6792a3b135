/** Sends the calls of a wave in multicalls. */
import { causeOf, isAnswer, isTooFast, revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Call, isRequestFailure, toBatches } from '@nexus/runtime/rpc/multicall-batches'
import type { Client } from 'viem'
import { multicall, readContract } from 'viem/actions'
import type { Question } from './waves.ts'

type Asking = Question<Call, unknown>

const isNoContract = (error: unknown): boolean =>
  causeOf<Error>(error, (cause): cause is Error => cause.name === 'ContractFunctionZeroDataError') !== undefined

const askAlone = (client: Client, { asked, resolve, reject }: Asking) =>
  readContract(client, asked).then(resolve, reject)

async function sendBatch(client: Client, batch: readonly Asking[]): Promise<unknown> {
  if (batch.length === 1 && batch[0]) return askAlone(client, batch[0])
  const contracts = batch.map(({ asked }) => asked)
  const results = await multicall(client, { contracts, deployless: true, batchSize: 0 })
  const failure = results.map(({ error }) => error).find(isRequestFailure)
  if (failure && isAnswer(failure) && !isTooFast(failure)) {
    // The answer was too long, or the endpoint allows no multicall.
    const half = Math.ceil(batch.length / 2)
    return Promise.all([batch.slice(0, half), batch.slice(half)].map(part => sendBatch(client, part)))
  }
  return Promise.all(
    batch.map((question, n) => {
      const { status, result, error } = results[n] ?? {}
      if (status === 'success') return question.resolve(result)
      // A call that fails without a reason may have lacked the gas that others used.
      const hasReason = failure !== undefined || (revertDataOf(error) ?? '0x') !== '0x' || isNoContract(error)
      return hasReason ? question.reject(error) : askAlone(client, question)
    }),
  )
}

export function answerCalls(client: Client, questions: readonly Asking[]): Promise<unknown> {
  const batches = toBatches(questions.map(question => ({ ...question.asked, question })))
  return Promise.all(
    batches.map(batch =>
      sendBatch(
        client,
        batch.map(({ question }) => question),
      ),
    ),
  )
}
