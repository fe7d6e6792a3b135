import { assetAt } from '@nexus/actions/asset'
import { useState } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { useProposeWords } from '../../rail/propose/words.ts'
import { AmountField, assetsIn } from '../../ui/amount.tsx'
import { Select } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { Impossible } from '../../wallet/sending.tsx'

/** The fields for an amount in one of the network's tokens. @param symbol of the token that is chosen at first */
export function useTokenAmount(label: string, symbol = '') {
  const { say } = useProposeWords()
  const symbols = Object.keys(useSuite().manifest.assets)
  const { data: tokens, pending } = useLive('assets', suite =>
    Promise.all(Object.values(suite.manifest.assets).map(token => assetAt(suite, token))),
  )
  const [chosen, setChosen] = useState(Math.max(0, symbols.indexOf(symbol)))
  const [text, setText] = useState('')
  const token = tokens?.[chosen]
  return {
    pending: !tokens && pending,
    /** As a file has it, such as "500 nxUSD". */
    written: `${text} ${symbols[chosen]}`,
    /** @throws Impossible */
    read({ allowsZero = false } = {}) {
      const assets = token && (allowsZero && /^0(\.0+)?$/.test(text) ? 0n : assetsIn(text, token))
      if (!token || typeof assets !== 'bigint') throw new Impossible(say('refused.bad-amount'))
      return { asset: token.address, assets }
    },
    fields: (
      <>
        {symbols.length > 1 && (
          <Select
            label={say('form.token')}
            options={[...symbols.keys()]}
            textOf={n => symbols[n] ?? ''}
            value={chosen}
            changed={setChosen}
          />
        )}
        {token && <AmountField label={label} asset={token} value={text} changed={setText} required />}
      </>
    ),
  }
}
