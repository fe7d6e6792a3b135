import { expect } from 'chai'
import { toHex, zeroAddress } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { operatorScopes } from '../../../../services/evidence/src/observatory/operators.ts'
import { scopeOf } from '../../../../services/evidence/src/scope/scope.ts'
import { signStatement } from '../../../../services/evidence/src/scope/statement.ts'
import { catalogue } from '../relayer/support/parts.ts'

describe("an operator's statement", () => {
  it('is checked again only when its bytes change', async () => {
    const [key, strangersKey] = [toHex(1, { size: 32 }), toHex(2, { size: 32 })]
    const operator = toHex(BigInt(privateKeyToAddress(key)), { size: 20 })
    const chain = { chainId: 1, registry: zeroAddress }
    const fields = { ...chain, operator, hasObservatory: true, scope: scopeOf({ sources: {}, chain: {} }, catalogue) }
    let bytes: Uint8Array
    const transport = { request: async () => ({ status: 200, bytes }) }
    const ask = operatorScopes({ transport, chain, clock: { nowMs: () => 0 }, relayers: ['relayer'], refreshMs: 0 })
    async function readScope(statedAt: number, signer = key) {
      bytes = await signStatement({ ...fields, statedAt }, signer)
      return (await ask()).scopes.get(operator)
    }

    const first = await readScope(1)
    expect(await readScope(1), 'the same object').to.equal(first)
    expect(await readScope(2, strangersKey), 'forged').to.equal(first)
    expect(await readScope(2))
      .to.eql(first)
      .and.not.equal(first)
  })
})
