import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { assetAt } from '@nexus/cover/onchain/asset'
import { type ReactNode, useState } from 'react'
import { type Address, keccak256, stringToBytes } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Copy } from '../ui/copy.tsx'
import { Field } from '../ui/form.tsx'
import { useRead } from '../ui/read.ts'
import { Action } from '../wallet/action.tsx'
import { usePaying } from '../wallet/paying.ts'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import { sentBefore } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import type { Evidence } from './read.ts'
import { useEvidenceWords } from './words.ts'

/** Disputes a measurement for a bond, while it is not final. The chain has a hash of the reason. */
export function Dispute({ evidence, changed }: { evidence: Evidence; changed: () => void }): ReactNode {
  const { say, locale } = useEvidenceWords()
  const suite = useSuite()
  const pay = usePaying()
  const [reason, setReason] = useState('')
  const address = suite.manifest.disputeBond
  const { aepId, state } = evidence
  const name = `dispute.${aepId}`
  const { data } = useRead(`dispute bond ${address}`, async () => {
    if (!address) return null
    const bond = { address, abi: disputeBondAbi } as const
    const [token, assets] = await Promise.all([
      suite.client.readContract({ ...bond, functionName: 'asset' }),
      suite.client.readContract({ ...bond, functionName: 'bondAssets' }),
    ])
    return { asset: await assetAt(suite, token), assets }
  })
  if (!address || !data || (state !== 'anchored' && !sentBefore(suite, name))) return null
  const { asset, assets } = data
  const call = {
    address,
    abi: disputeBondAbi,
    functionName: 'dispute',
    args: [aepId, keccak256(stringToBytes(reason))],
  }

  async function plan(account: Address): Promise<Call[]> {
    if (reason.trim() === '') throw new Impossible(say('object.no-reason'))
    return pay(account, asset, assets, call)
  }
  return (
    <Action
      button={say('object.title')}
      text={say('object.text')}
      name={name}
      plan={plan}
      changed={changed}
      result={() => (
        <>
          <p>{say('object.done')}</p>
          {reason && <Copy text={reason} label={say('object.copy')} />}
        </>
      )}
    >
      <p>{say('object.cost', { amount: formats.amount(locale, assets, asset) })}</p>
      <Field label={say('object.reason')} rows={3} value={reason} changed={setReason} />
    </Action>
  )
}
