import { Buffer } from '@nexus/lib/browser/buffer'
import { decodeOrder, encodeOrder, type SignedOrder } from '@nexus/payments/payouts/passkeys/order'
import { bytesToHex, keccak256 } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { sentenceOf } from '../wallet/messages.ts'
import { Sending } from '../wallet/sending.tsx'
import { contractOf } from './state.ts'
import { usePasskeyWords } from './words.ts'

function orderIn(code: string): SignedOrder | null {
  try {
    return decodeOrder(bytesToHex(Buffer.from(code, 'base64url')))
  } catch {
    return null
  }
}

/** Any wallet sends the order of a link. It calls only `execute` of the configured contract, whatever the link says. */
export function Carry({ code }: { code: string }) {
  const { say } = usePasskeyWords()
  const suite = useSuite()
  const signed = orderIn(code)
  const data = signed && encodeOrder(signed)
  return (
    <>
      <h1>{say('carry.title')}</h1>
      {signed && data ? (
        <>
          <p>{say('carry.text')}</p>
          <pre>{signed.order.account}</pre>
          <Sending
            only="wallets"
            name={`carry.${keccak256(data)}`}
            plan={async () => [
              {
                ...contractOf(suite),
                functionName: 'execute',
                args: [],
                data,
                sentence: sentenceOf('carryOrder', { account: { account: signed.order.account } }),
              },
            ]}
            result={say('carry.done')}
          />
        </>
      ) : (
        <p role="alert">{say('me.bad-link')}</p>
      )}
    </>
  )
}
