import { isRevert } from '@nexus/lib/errors'
import type { Prepared } from '@nexus/lib/write'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'

/** Waits for a `prepare…` action. @param ifReverted the sentence for the user if the contract would revert */
export const preparedCalls = (preparing: Promise<Prepared>, ifReverted: string): Promise<readonly Call[]> =>
  preparing.then(
    ({ calls }) => calls,
    error => {
      throw isRevert(error) ? new Impossible(ifReverted) : error
    },
  )
