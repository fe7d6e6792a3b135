import type { ActionSigner } from '@nexus/actions/action'
import { withChainErrors } from '@nexus/actions/reading'
import type { Sender } from '@nexus/actions/send-calls'
import { signMessage, signTypedData } from 'viem/actions'

/** Signs with the account's own key, or asks the client's wallet. */
export const createSigner = ({ network: { client }, account }: Sender): ActionSigner => ({
  signMessage: ({ message }) => withChainErrors(() => signMessage(client, { account, message })),
  signTypedData: typedData => withChainErrors(() => signTypedData(client, { ...typedData, account })),
})
