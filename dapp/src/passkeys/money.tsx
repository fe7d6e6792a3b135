import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { useId, useState } from 'react'
import { type Address, erc20Abi, getAddress, isAddress, isAddressEqual, zeroAddress } from 'viem'
import { transfersIn } from '../chain/moved.ts'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { AmountField, assetsIn } from '../pool/amount.tsx'
import { Copy } from '../ui/copy.tsx'
import { Dialog } from '../ui/dialog.tsx'
import { Loading } from '../ui/loading.tsx'
import { Problem } from '../ui/problem.tsx'
import { keepOnce, useRead } from '../ui/read.ts'
import { balanceOf } from '../wallet/approval.ts'
import type { Call } from '../wallet/send.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { READ_EVERY_MS } from './state.ts'
import { usePasskeyWords } from './words.ts'

const readBalances = (suite: Suite, account: Address) =>
  Promise.all(
    Object.values(suite.manifest.assets).map(async token => ({
      asset: await keepOnce(`asset ${token}`, () => assetAt(suite, token)),
      balance: await balanceOf(suite, token, account),
    })),
  )

/** What an account has, and how money gets in and out. */
export function Money({ account }: { account: Address }) {
  const { say, locale } = usePasskeyWords()
  const suite = useSuite()
  const { data, error, again } = useRead(`balances ${account}`, () => readBalances(suite, account), READ_EVERY_MS)
  if (error) return <Problem error={error} retry={again} />
  if (!data) return <Loading />
  return (
    <>
      {data.map(({ asset, balance }) => (
        <div key={asset.address} className="balance">
          <strong>{formats.amount(locale, balance, asset)}</strong>
          <Dialog button={say('pay.title')} title={say('pay.title')}>
            <Pay account={account} asset={asset} balance={balance} changed={again} />
          </Dialog>
        </div>
      ))}
      <p>{say('me.receive')}</p>
      <pre>{account}</pre>
      <div className="actions">
        <Copy text={account} label={say('me.copy')} />
        <a href={`#/account/${account}`}>{say('me.covers')}</a>
      </div>
    </>
  )
}

interface PayProps {
  account: Address
  asset: Asset
  balance: bigint
  changed(): void
}

function Pay({ account, asset, balance, changed }: PayProps) {
  const { say, locale } = usePasskeyWords()
  const id = useId()
  const [text, setText] = useState('')
  const [to, setTo] = useState('')
  const assets = assetsIn(text, asset)
  const amount = (some: bigint) => formats.amount(locale, some, asset)

  async function plan(): Promise<Call[]> {
    if (assets === null || assets > balance) throw new Impossible(say('pay.bad-amount', { balance: amount(balance) }))
    // what is sent to the token itself or to 0 is lost
    if (!isAddress(to) || [account, asset.address, zeroAddress].some(one => isAddressEqual(one, to)))
      throw new Impossible(say('pay.bad-account'))
    return [{ address: asset.address, abi: erc20Abi, functionName: 'transfer', args: [to, assets] }]
  }

  return (
    <>
      <AmountField label={say('pay.amount')} asset={asset} value={text} changed={setText} />
      <p>
        <label htmlFor={id}>{say('pay.to')}</label>
        <input
          id={id}
          dir="ltr"
          autoComplete="off"
          spellCheck={false}
          value={to}
          onChange={({ target }) => setTo(target.value.trim())}
        />
      </p>
      <Sending
        only="passkey"
        name={`pay.${account}.${asset.address}`}
        plan={plan}
        warning={() => say('pay.check', { amount: amount(assets ?? 0n), to: getAddress(to) })}
        changed={changed}
        result={logs =>
          transfersIn(logs, { token: asset.address, from: [account] }).map(one => (
            <p key={one.to}>{say('pay.done', { amount: amount(one.assets), to: one.to })}</p>
          ))
        }
      />
    </>
  )
}
