import { expect } from 'chai'
import {
  type Address,
  encodeAbiParameters,
  encodeEventTopics,
  type Hex,
  pad,
  parseAbiParameters,
  type TransactionReceipt,
} from 'viem'
import { entryPoint07Abi, entryPoint07Address } from 'viem/account-abstraction'
import { findExecution } from '../../dapp/src/wallet/contract-wallet.ts'

const [own, other] = [pad('0xaa', { size: 20 }), pad('0xbb', { size: 20 })]
const payment = (data: Hex) => ({ address: other, topics: [], data })
const operation = (sender: Address, isSuccess: boolean, address: Address = entryPoint07Address) => ({
  address,
  topics: encodeEventTopics({
    abi: entryPoint07Abi,
    eventName: 'UserOperationEvent',
    args: { userOpHash: pad(sender), sender, paymaster: other },
  }),
  data: encodeAbiParameters(parseAbiParameters('uint256, bool, uint256, uint256'), [1n, isSuccess, 1n, 1n]),
})
const find = (...logs: object[]) => findExecution({ status: 'success', logs } as TransactionReceipt, own, null)

describe("an account's part of a bundle of ERC-4337", () => {
  it('has none of the events of others', () => {
    const ours = [payment('0x02'), operation(own, true)]
    const theirs = [payment('0x01'), operation(other, true)]
    expect(find(...theirs, ...ours, ...theirs)).to.deep.equal({ status: 'success', logs: ours })
  })
  it('can fail in a bundle that succeeds', () => {
    expect(find(operation(other, true), operation(own, false))?.status).to.equal('reverted')
  })
  it('is not proved by an event of another contract', () => {
    expect(find(operation(own, true, other))).to.equal(null)
  })
})
