import { DAY } from '@nexus/kit/time'
import { digestOf } from '@nexus/payments/payouts/passkeys/order'
import { slice } from 'viem'
import { newPasskey, type TestPasskey } from '../../support/passkey.ts'
import { type Call, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'

const DELAY_DAYS = 7

/** A woman loses her phone. The three people whom she trusts, of whom two suffice, give her account to a new passkey, and she takes her money out. */
export async function passkeys(stage: Stage) {
  const { manifest, keeper, token } = stage
  const accounts = await stage.deploy('PasskeyAccounts')
  const wallet = stage.cast('wallet', { is: ['payee'] })
  const trusted = [1, 2, 3].map(n => stage.cast(`trusted${n}`, { keys: ['trusted'] }))
  const [lost, next] = [newPasskey(), newPasskey()]
  const account = await accounts.read('addressOf', lost.keyHash)
  async function execute({ key, sign }: TestPasskey, call: Call) {
    const { nonce } = await accounts.read('accountOf', account)
    const order = { account, calls: [{ ...call, value: 0n }], nonce, deadline: BigInt(stage.now() + 60 * DAY) }
    const signature = sign(digestOf(manifest.chainId, accounts.address, order))
    await accounts.write(keeper, 'execute', order, { x: slice(key, 0, 32), y: slice(key, 32) }, signature)
  }
  const trust = ['trust', trusted.toSorted((a, b) => Number(BigInt(a) - BigInt(b))), 2, DELAY_DAYS * DAY]
  await token.write(keeper, 'transfer', account, usd(900))
  await execute(lost, accounts.call(...trust))
  await stage.begin()

  await accounts.may(account, ...trust)
  for (const person of trusted) await accounts.write(person, 'support', account, next.keyHash)
  await accounts.may(account, 'stopRecovery')
  await stage.wait(DELAY_DAYS)
  await execute(next, token.call('transfer', wallet, usd(900)))
  return ['stranger', 'trusted1']
}
