import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { inputError } from '@nexus/kit/errors'
import { assetOf } from '../commons/options.ts'
import { sentText, type WriteOptions } from '../shared/act.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit, listed, rows } from '../shared/output.ts'
import { signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { consent, type PlannedCall, send } from '../shared/write.ts'
import { testToken } from './settings.ts'

/** Gives accounts the test token, for their bonds, premiums and donations. */
export async function mintTestToken(texts: string[], options: WriteOptions & { amount: string }): Promise<void> {
  const accounts = texts.map(text => parseAddress(text))
  const network = await openNetwork(options)
  if (!network.manifest.assets[testToken.symbol])
    throw inputError(
      'no-test-token',
      `this network does not use the test token ${testToken.symbol}: send its own token from a wallet`,
    )
  const token = await reading(() => assetOf(network, { asset: testToken.symbol }))
  const assets = parseAmount(options.amount, token)
  const account = await signerOf(options)
  const calls = accounts.map(
    (to): PlannedCall => ({
      label: 'mint',
      address: token.address,
      abi: testStablecoinAbi,
      functionName: 'mint',
      args: [to, assets],
    }),
  )
  const go = await consent(
    options,
    rows('Mint test tokens', [...listed('accounts', accounts), ['each gets', amountText(assets, token)]]),
  )
  const sent = go ? await send({ network, account, abi: testStablecoinAbi }, calls) : []
  emit(options.json === true, { effects: { accounts, assets: `${assets}` }, sent: go, transactions: sent }, () =>
    sentText(go, sent),
  )
}
