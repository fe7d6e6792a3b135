import { causeOf, revertDataOf, wordsOf } from '@nexus/runtime/rpc/failures'

/** Whether a read failed because a stranger's contract lacks the function, or gave nonsense. Otherwise the endpoint has failed. */
export const isOtherContract = (error: unknown): boolean =>
  revertDataOf(error) !== undefined ||
  /revert|out ?of ?gas|opcode/i.test(wordsOf(error)) ||
  causeOf<Error>(error, (cause): cause is Error => /^AbiDecoding|ZeroData|OutOfBounds/.test(cause.name)) !== undefined
