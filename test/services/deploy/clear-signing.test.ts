import { type Field, labels } from '@nexus/deploy/clear-signing/fields'
import { clearSigningFiles, signedFunctions } from '@nexus/deploy/clear-signing/files'
import { intents, messageIntents, unsigned } from '@nexus/deploy/clear-signing/intents'
import { giftWord } from '@nexus/funding/chain/gift'
import { expect } from 'chai'
import {
  type Abi,
  type AbiFunction,
  type AbiParameter,
  hexToBigInt,
  parseAbiItem,
  toBytes,
  toFunctionSelector,
  toHex,
} from 'viem'
import { manifest } from '../governance/manifest.ts'

const nvm = manifest.accessManager // any address
const governance = { safe: nvm, nvm, nvmGuard: nvm, actionClasses: nvm, constitution: nvm, multiSend: nvm }

/** All values in parameters, as ERC-7730 names them: `calls.[].to`. */
const pathsIn = (parameters: readonly AbiParameter[], before = ''): string[] =>
  parameters.flatMap(one => {
    const lists = one.type.match(/\[\]/g) ?? []
    const at = [`${before}${one.name}`, ...lists].join('.')
    return 'components' in one ? pathsIn(one.components, `${at}.`) : [at]
  })

/** The parameters in a format's key: of a message, the structures in it follow. */
function inputsOf(signature: string): readonly AbiParameter[] {
  const [own = '', ...structures] = signature.split(/(?<=\))(?=[A-Z])/)
  const plain = structures.reduce((text, structure) => {
    const [, name, fields] = /^(\w+)(\(.*\))$/.exec(structure) ?? []
    return text.replace(new RegExp(`\\b${name}\\b(?!\\()`), `${fields}`)
  }, own)
  return (parseAbiItem(`function ${plain}`) as AbiFunction).inputs
}

/** Parts of a number are one value. */
const wholePaths = (fields: readonly Field[]): string[] => [
  ...new Set(fields.map(({ path }) => path.replace(/\.\[-?\d+:\d*\]$/, ''))),
]

const abiOf = async (contract: string): Promise<Abi> =>
  Object.values(await import(`@nexus/chain/abi/${contract}`))[0] as Abi // each such module has its ABI only

describe('what wallets say in words (ERC-7730)', () => {
  const files = clearSigningFiles({ ...manifest, governance, fiatOrders: nvm, payoutRuns: nvm })
  const formats = [...files].flatMap(([name, { metadata, display }]) =>
    Object.entries(display.formats).map(([signature, format]) => ({ name, ...metadata, signature, ...format })),
  )

  it('covers every function that people sign, and no other', async () => {
    for (const [contract, texts] of Object.entries(intents)) {
      const abi = await abiOf(contract)
      const signed = signedFunctions(contract, abi)
      expect(Object.keys(texts).sort(), contract).to.deep.equal([...new Set(signed.map(one => one.name))].sort())
      for (const name of unsigned[contract] ?? [])
        expect(
          abi.some(item => item.type === 'function' && item.name === name),
          `${contract}.${name}`,
        ).to.equal(true)
      const inFiles = formats.filter(one => one.contractName === contract && one.name.startsWith('calldata'))
      const selectors = inFiles.map(({ signature }) => toFunctionSelector(signature))
      expect(new Set(selectors), contract).to.deep.equal(new Set(signed.map(one => toFunctionSelector(one))))
    }
  })

  it('shows each value of a call or a message, by a path that exists and a label', () => {
    expect(formats.length).to.be.above(100)
    for (const { name, signature, intent, fields } of formats) {
      const inputs = inputsOf(signature)
      expect(intent, `${name} ${signature}`).to.match(/^[A-Z].{5,60}$/)
      expect(wholePaths(fields), `${name} ${signature}`).to.deep.equal(pathsIn(inputs))
      for (const { label, path, params } of fields as readonly Field[]) {
        expect(label, `${name} ${signature} ${path}`).to.match(/^\w/)
        const others = Object.entries(params ?? {}).filter(([key]) => key.endsWith('Path') && params?.[key] !== '@.to')
        for (const [, other] of others) expect(pathsIn(inputs), path).to.include(other)
      }
    }
  })

  it('has no text for what is not there', () => {
    const shown = new Set(formats.flatMap(({ fields }) => fields.map(({ path }) => path.replace(/\.\[\]$/, ''))))
    const names = new Set([...shown].map(path => path.split('.').at(-1)))
    expect(Object.keys(labels).filter(name => !names.has(name))).to.deep.equal([])
    const messages = formats.filter(one => one.name.startsWith('eip712')).map(one => one.signature.split('(')[0])
    expect(messages.sort()).to.deep.equal(Object.values(messageIntents).flatMap(Object.keys).sort())
  })

  it('shows the price of a cover as money, and votes as words', () => {
    const fieldOf = (file: string, name: string, path: string) =>
      formats
        .find(one => one.name === file && one.signature.startsWith(`${name}(`))
        ?.fields.find(one => one.path === path)
    expect(fieldOf('calldata-PolicyBook.json', 'bind', 'quote.premium')).to.deep.include({
      ...{ label: 'Price', format: 'tokenAmount', params: { token: manifest.assets['nxUSD'] } },
    })
    expect(fieldOf('eip712-NexusValidationModule.json', 'Ballot', 'choice')?.format).to.equal('enum')
    expect(files.get('eip712-NexusValidationModule.json')?.metadata.enums['choice']?.['3']).to.equal('Veto')
  })

  it('says what a cover of a pool is, for whom it is bought, and its price', () => {
    const text = 'earthquake, 1 to 6 February 2027, costs 3 % of the sum insured'
    const { metadata, display } = clearSigningFiles(manifest, { 514: text }).get('calldata-CoverPools.json') ?? {}
    expect(metadata?.enums)
      .to.have.keys('coverId', 'kind')
      .and.to.deep.include({ coverId: { 514: text } })
    const buy = display?.formats['buy(uint256 coverId,uint256 coverAssets,address holder)']
    expect(buy?.intent).to.equal('Buy a cover')
    expect(buy?.fields.map(({ label, format }) => [label, format])).to.deep.equal([
      ['Cover', 'enum'],
      ['Sum insured', 'tokenAmount'],
      ['Payouts go to', 'addressName'],
    ])
  })

  it('shows the shares and subsidies of a pool in percent, and each sum of a group purchase as money', () => {
    const fields = formats.filter(one => one.name === 'calldata-CoverPools.json').flatMap(one => one.fields)
    const percent = { format: 'unit', params: { base: '%', decimals: 2 } }
    const money = { format: 'tokenAmount', params: { token: manifest.assets['nxUSD'] } }
    expect(fields).to.deep.include.members([
      { path: 'details.shares.[].bps', label: 'Share of the premium', ...percent },
      { path: 'details.offers.[].subsidyBps', label: 'Part of the premium that the sponsor pays', ...percent },
      { path: 'details.paysDuringDispute', label: 'Pays on disputed evidence', format: 'raw' },
      { path: 'coverAssets.[]', label: 'Sum insured', ...money },
    ])
    expect(files.get('calldata-CoverPools.json')?.metadata.enums['kind']?.['0']).to.equal('Commission')
  })

  it('shows who approves payments each person and amount, also where one call has many', () => {
    const { display } = clearSigningFiles({ ...manifest, fiatOrders: nvm }).get('calldata-FiatOrders.json') ?? {}
    const fields = Object.values(display?.formats ?? {}).flatMap(one => one.fields)
    expect(fields).to.deep.include.members([
      { path: 'data.[]', label: 'Call', format: 'calldata', params: { calleePath: '@.to' } },
      { path: 'recipient.id', label: 'Person', format: 'raw' },
      { path: 'order.assets', label: 'Amount', format: 'tokenAmount', params: { tokenPath: 'order.asset' } },
    ])
  })

  it('shows who signs a run its total as money, its provider and its number of payments', () => {
    expect(formats.find(one => one.name === 'eip712-PayoutRuns.json')?.fields).to.deep.include.members([
      { path: 'assets', label: 'Amount', format: 'tokenAmount', params: { tokenPath: 'asset' } },
      { path: 'provider', label: 'Paid by', format: 'addressName' },
      { path: 'count', label: 'Number of payments', format: 'raw' },
    ])
  })

  it('reads gifts out of the numbers that hold them', () => {
    const gift = { projectId: 7, token: 0, assets: 12_500_000n }
    const bytes = toBytes(giftWord({ ...gift, token: 3 }), { size: 32 })
    const { fields = [] } =
      formats.find(one => one.name === 'calldata-QuadraticRound.json' && one.signature.startsWith('contribute(')) ?? {}
    const parts = fields.flatMap(({ path }) => {
      const [, from, to] = /^gifts\.\[\]\.\[(-?\d+):(\d*)\]$/.exec(path) ?? []
      return from === undefined ? [] : [hexToBigInt(toHex(bytes.slice(Number(from), to ? Number(to) : undefined)))]
    })
    expect(parts).to.deep.equal([7n, 3n, gift.assets])
    // a wallet shows an amount only where it is in the token of the round
    expect(fields.find(({ label }) => label === labels['token'])?.visible).to.deep.equal({ mustBe: [0, '0x00'] })
  })

  it('binds signed gifts to the type that rounds check', () => {
    const { display } = files.get('eip712-QuadraticRound.json') ?? {}
    expect(Object.keys(display?.formats ?? {})).to.deep.equal([
      'Ballot(address contributor,uint40 deadline,address payer,bytes32 attestation,uint256 nonce,Gift[] gifts)' +
        'Gift(uint32 projectId,uint8 token,uint112 assets)',
    ])
  })
})
