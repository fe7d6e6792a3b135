import { planLetterUse } from '@nexus/funding/residents/ballot'
import { CODE_LENGTH, parseCode } from '@nexus/funding/residents/code'
import type { Register } from '@nexus/funding/residents/register'
import { NexusError } from '@nexus/kit/errors'
import { useState } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Field } from '../ui/form.tsx'
import { hasPasskeys } from '../wallet/passkey-choice.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { asDecoded } from '../wallet/worded-call.ts'
import { useResidentWords } from './words.ts'

const REFUSALS = ['wrong-code', 'letter-used', 'not-resident', 'other-resident'] as const

/** Links the reader's passkey account to her letter. The code stays in this browser. */
export function UseLetter({ register, code, changed }: { register: Register; code: string; changed(): void }) {
  const { say } = useResidentWords()
  const suite = useSuite()
  const [text, setText] = useState(code)
  if (!hasPasskeys(suite)) return <p role="alert">{say('no-passkeys')}</p>
  const plan = (account: Address) =>
    planLetterUse(suite, register, account, text).then(asDecoded, error => {
      const refusal = REFUSALS.find(one => error instanceof NexusError && error.code === one)
      throw refusal ? new Impossible(say(refusal)) : error
    })
  const isMalformed = text.replace(/\W/g, '').length >= CODE_LENGTH && !parseCode(text)
  return (
    <Sending
      only="passkey"
      name={`letter.${register.address}`}
      plan={plan}
      isSameRequest={() => false}
      changed={changed}
    >
      <Field
        label={say('code')}
        required
        isCode
        value={text}
        changed={setText}
        problem={isMalformed ? say('wrong-code') : ''}
      />
    </Sending>
  )
}
