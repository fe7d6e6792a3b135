import { useId, useState } from 'react'
import { type Address, getAddress, type Hex, isAddress, isAddressEqual, isHash, zeroHash } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Dialog } from '../ui/dialog.tsx'
import { Loading } from '../ui/loading.tsx'
import { Problem } from '../ui/problem.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { codeOf, contractOf, supportersOf, useAccount } from './state.ts'
import { usePasskeyWords } from './words.ts'

/** A trusted person supports the new passkey of a link. */
export function Help({ code }: { code: string }) {
  const { say } = usePasskeyWords()
  const [account = '', keyHash = ''] = code.toLowerCase().split('.')
  return (
    <>
      <h1>{say('help.title')}</h1>
      {isAddress(account) && isHash(keyHash) ? (
        <Support account={getAddress(account)} keyHash={keyHash} />
      ) : (
        <p role="alert">{say('me.bad-link')}</p>
      )}
    </>
  )
}

/** Arabic and Persian keyboards have digits of their own. Their last four bits are their value. */
const digitsIn = (text: string): string =>
  (text.match(/[\d\u0660-\u0669\u06f0-\u06f9]/g) ?? []).map(digit => digit.charCodeAt(0) % 16).join('')

function Support({ account, keyHash }: { account: Address; keyHash: Hex }) {
  const { say } = usePasskeyWords()
  const suite = useSuite()
  const id = useId()
  const [heard, setHeard] = useState('')
  const { data: state, error, again } = useAccount(account)
  if (error) return <Problem error={error} retry={again} />
  if (!state) return <Loading />
  if (state.keyHash === keyHash) return <p>{say('help.over')}</p>
  const count = supportersOf(state, keyHash)

  const planOf = (supported: Hex) => async (person: Address) => {
    if (!state.trusted.some(one => isAddressEqual(one.person, person)))
      throw new Impossible(say('help.not-trusted', { account: person }))
    // This page does not show the code, so a forwarded link alone is not enough.
    if (supported === keyHash && digitsIn(heard) !== digitsIn(codeOf(keyHash)))
      throw new Impossible(say('help.other-code'))
    return [{ ...contractOf(suite), functionName: 'support', args: [account, supported] } satisfies Call]
  }

  return (
    <>
      <p>{say('help.text')}</p>
      <pre>{account}</pre>
      <p>
        <strong>{say('help.call')}</strong>
      </p>
      <p>
        <label htmlFor={id}>{say('help.code')}</label>
        <input
          id={id}
          dir="ltr"
          inputMode="numeric"
          autoComplete="off"
          value={heard}
          onChange={({ target }) => setHeard(target.value)}
        />
      </p>
      <Sending
        name={`support.${account}.${keyHash}`}
        plan={planOf(keyHash)}
        changed={again}
        result={() => <p>{say('help.done')}</p>}
      />
      <p>{say('lost.agreed', { count, threshold: state.threshold })}</p>
      {count > 0 && (
        <Dialog button={say('help.undo')} title={say('help.undo')}>
          <Sending
            name={`no-support.${account}.${keyHash}`}
            plan={planOf(zeroHash)}
            changed={again}
            result={() => <p>{say('help.undone')}</p>}
          />
        </Dialog>
      )}
    </>
  )
}
