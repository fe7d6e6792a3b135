import { useState } from 'react'
import type { Hex } from 'viem'
import { Copy } from '../ui/copy.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { failureText } from './failure.ts'
import { createPasskey } from './passkey.ts'

/** Makes the key of a seat whose holder votes by fingerprint, face or PIN. */
export function PasskeyPage() {
  const { say } = useMoneyWords()
  const [key, setKey] = useState<Hex>()
  const [problem, setProblem] = useState<string>()
  const create = () =>
    createPasskey().then(
      made => {
        setKey(made)
        setProblem(undefined)
      },
      error => setProblem(failureText(say, error)),
    )
  return (
    <>
      <h1>{say('passkey.title')}</h1>
      <p>{say('passkey.text')}</p>
      {key ? (
        <>
          <p>{say('passkey.made')}</p>
          <pre>{key}</pre>
          <Copy text={key} label={say('copy')} />
        </>
      ) : (
        <button type="button" className="main" onClick={create}>
          {say('passkey.create')}
        </button>
      )}
      {problem && <p role="alert">{problem}</p>}
    </>
  )
}
