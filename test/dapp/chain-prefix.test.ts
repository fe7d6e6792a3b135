import { chainProfiles } from '@nexus/runtime/chain/profiles'
import { getEip3770NetworkPrefixFromChainId } from '@safe-global/protocol-kit'
import { expect } from 'chai'
import { withoutOwnPrefix } from '../../dapp/src/ui/chain-prefix.ts'

const ACCOUNT = '0x000000000000000000000000000000000000dEaD'

describe('an account with the prefix of its chain', () => {
  it('is read as Safe writes it, on that chain alone', () => {
    for (const copied of chainProfiles) {
      const text = `${getEip3770NetworkPrefixFromChainId(BigInt(copied.id))}:${ACCOUNT}`
      for (const { id } of chainProfiles) expect(withoutOwnPrefix(text, id)).to.equal(id === copied.id ? ACCOUNT : text)
    }
  })
})
