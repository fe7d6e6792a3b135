import { parseCalls } from '@nexus/governance/calls-file'
import { encodeRationale } from '@nexus/governance/nvm/rationale'
import { expect } from 'chai'
import { encodeFunctionData, keccak256, parseAbi, stringToHex } from 'viem'
import { readBuilderFile } from '../../../services/governance/src/outside-calls/builder-file.ts'
import { readBySignature, signaturesInUri } from '../../../services/governance/src/outside-calls/reading.ts'

const to = '0x000000000000000000000000000000000000bEEF'
const DEPOSIT = 'deposit(uint256 assets,address receiver)'
const deposit = encodeFunctionData({ abi: parseAbi([`function ${DEPOSIT}`]), args: [400n, to] })
const readFile = (transaction: object, chainId = '10') =>
  parseCalls(readBuilderFile({ chainId, transactions: [{ to, value: '0', ...transaction }] }, 'batch.json', 10), [])

describe('a file of the Transaction Builder', () => {
  it('gives the bytes of its texts: flags, lists, tuples, large numbers and nameless inputs', () => {
    const large = 2n ** 200n + 1n
    const inputs = [
      { name: 'isOn', type: 'bool' },
      { name: 'all', type: 'address[]' },
      { name: 'pairs', type: 'tuple[]', components: [{ type: 'uint256' }, { type: 'string' }, { type: 'bool' }] },
      { name: '', type: 'uint8' },
    ]
    const contractInputsValues = { isOn: 'false', all: `[${to}, ${to}]`, pairs: `[[${large},"a, [b]",true]]`, 3: '7' }
    const abi = parseAbi(['function set(bool, address[], (uint256,string,bool)[], uint8)'])
    const [call] = readFile({ data: null, contractMethod: { name: 'set', inputs }, contractInputsValues })
    expect(call?.data).to.equal(encodeFunctionData({ abi, args: [false, [to, to], [[large, 'a, [b]', true]], 7] }))
  })

  const readValue = (input: object, value: string) =>
    readFile({ contractMethod: { name: 'set', inputs: [{ name: 'x', ...input }] }, contractInputsValues: { x: value } })

  it('is refused for a quoted boolean in a tuple, which the Builder reads as true', () => {
    const components = [{ type: 'uint256' }, { type: 'bool' }]
    const abi = parseAbi(['function set((uint256,bool))', 'function set(bool[])'])
    expect(() => readValue({ type: 'tuple', components }, '["5","false"]')).to.throw('x[1] is a boolean in quotes')
    expect(() => readValue({ type: 'tuple[]', components }, '[["5","false"]]')).to.throw('write true or false')
    expect(readValue({ type: 'tuple', components }, '["5",false]')[0]?.data).to.equal(
      encodeFunctionData({ abi: [abi[0]], args: [[5n, false]] }),
    )
    expect(readValue({ type: 'bool[]' }, '["false"]')[0]?.data).to.equal(
      encodeFunctionData({ abi: [abi[1]], args: [[false]] }),
    )
  })

  it('reads a list with single quotes, as Python prints it', () => {
    const abi = parseAbi(['function set(address[])'])
    expect(readValue({ type: 'address[]' }, `['${to}', '${to}']`)[0]?.data).to.equal(
      encodeFunctionData({ abi, args: [[to, to]] }),
    )
  })

  it('is refused if it names no chain', () => {
    expect(() => readFile({ data: deposit }, '')).to.throw('batch.json names no chain')
  })

  it('is refused for endless brackets or quotes', () => {
    // A scan that begins again at each quote would take minutes here.
    for (const value of [`${'['.repeat(6_000)}${']'.repeat(6_000)}`, `["${'\\"'.repeat(400_000)}`])
      expect(() => readValue({ type: 'uint256[]' }, value)).to.throw('x must be a list such as [1, 2]')
  })

  it('is refused for another Safe than the one that built it, and for a rail if it names that Safe', () => {
    const [vault, sender] = [`0x${'11'.repeat(20)}`, `0x${'22'.repeat(20)}`]
    const read =
      (builtIn: string, address: string, isSafe = false) =>
      () =>
        readBuilderFile(
          { chainId: '10', meta: { createdFromSafeAddress: builtIn }, transactions: [{ to: vault, data: deposit }] },
          'batch.json',
          10,
          { address, isSafe },
        )
    expect(read(to, sender)).to.throw(`built for the Safe ${to}, which transactions[0] names`)
    expect(read(to, to.toLowerCase())).not.to.throw()
    expect(read(`0x${'33'.repeat(20)}`, sender)).not.to.throw()
    expect(read(`0x${'33'.repeat(20)}`, sender, true)).to.throw(`but the Safe ${sender} would make these calls`)
    expect(read(sender, sender, true)).not.to.throw()
  })

  it('takes bytes, and a plain payment', () => {
    expect(readFile({ data: deposit })).to.deep.equal([{ to, value: 0n, data: deposit }])
    expect(readFile({ value: '5', data: null, contractMethod: null })).to.deep.equal([{ to, value: 5n, data: '0x' }])
  })

  it('is refused for another chain, a delegate call, and bytes that contradict the arguments', () => {
    expect(() => readFile({ data: deposit }, '1')).to.throw('is for chain 1, but this network is on chain 10')
    expect(() => readFile({ data: deposit, operation: 1 })).to.throw('is a delegate call')
    const contractMethod = { name: 'deposit', inputs: [{ name: 'assets', type: 'uint256' }] }
    expect(() => readFile({ data: deposit, contractMethod, contractInputsValues: { assets: '1' } })).to.throw(
      'another call',
    )
  })
})

describe('the proposer’s reading of a call', () => {
  it('is shown only if it gives exactly the bytes of the call', () => {
    expect(readBySignature(DEPOSIT, deposit)).to.equal(`deposit(assets: 400, receiver: ${to})`)
    expect(readBySignature(DEPOSIT, `${deposit}00`), 'a hidden tail').to.equal(undefined)
    expect(readBySignature('withdraw(uint256 assets,address receiver)', deposit)).to.equal(undefined)
    expect(readBySignature('Vote yes', deposit)).to.equal(undefined)
  })

  it('lets no text pass for an argument, and hides no field', () => {
    const memo = encodeFunctionData({ abi: parseAbi(['function pay(string)']), args: ['a", assets: 1'] })
    expect(readBySignature('pay(string memo)', memo)).to.equal('pay(memo: "a\\", assets: 1")')
    const nested = encodeFunctionData({ abi: parseAbi(['function pay(((address),uint8))']), args: [[[to], 1]] })
    expect(readBySignature('pay(((address to) payee,uint8 n) order)', nested)).to.include(to)
    expect(readBySignature('pay(((address to) __proto__,uint8 n) order)', nested)).to.equal(undefined)
  })

  it('reaches the voters wherever the reason is, and publishes no private reason', () => {
    const calls = parseCalls([{ to, function: DEPOSIT, args: ['400', to] }], [])
    for (const rationaleUri of [undefined, '', 'https://trust.example/7', 'https://trust.example/#7']) {
      const { rationaleURI, rationaleHash } = encodeRationale({ rationale: 'Secret', rationaleUri }, calls)
      expect(signaturesInUri(rationaleURI)).to.deep.equal([DEPOSIT])
      expect(rationaleURI.includes('Secret')).to.equal(rationaleUri === undefined)
      expect(rationaleHash === keccak256(stringToHex('Secret'))).to.equal(rationaleUri !== undefined)
    }
  })
})
