import { BaseError, ContractFunctionExecutionError } from 'viem'

const NO_SUCH_FUNCTION = /^(ContractFunction(Reverted|ZeroData)|AbiDecoding\w+|PositionOutOfBounds)Error$/

/** Undefined if the contract has no such function. A failed request still throws. */
export const unlessUnknown = <T>(answer: Promise<T>): Promise<T | undefined> =>
  answer.catch(error => {
    const isAnswer = (cause: unknown) => cause instanceof BaseError && NO_SUCH_FUNCTION.test(cause.name)
    if (error instanceof ContractFunctionExecutionError && error.walk(isAnswer)) return undefined
    throw error
  })
