import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { nexusGuardAbi } from '@nexus/chain/abi/NexusGuard'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { openNetwork } from '@nexus/cli/shared/network'
import { openFolder } from '@nexus/deploy/apply/folder'
import { readNetworkFile } from '@nexus/deploy/apply/network-file'
import { parseSeatsFile } from '@nexus/deploy/network/seats'
import type { Call } from '@nexus/governance/call'
import { batchOf } from '@nexus/governance/safe'
import { requireYoungerThanNetwork } from '@nexus/governance/take-over/age'
import { placeNvm } from '@nexus/governance/take-over/check'
import {
  ensureDeployed,
  mined,
  ownArtifact,
  placed,
  SINGLETON_FACTORY,
  safeArtifact,
  type Wiring,
} from '@nexus/runtime/chain/create2'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { expect } from 'chai'
import {
  type Abi,
  type Address,
  decodeErrorResult,
  encodeFunctionData,
  erc20Abi,
  type Hex,
  hashTypedData,
  keccak256,
  pad,
  parseAbi,
  toHex,
  zeroAddress,
} from 'viem'
import { readAdmins } from '../../../deploy/apply/admins.ts'
import { type NetworkFolder, openNetworkFolder, person, seats, startBareChain } from '../../support/growing-network.ts'
import { connectPerson, createOwnedSafe, type OwnedSafe, signInOrder } from '../../support/owned-safe.ts'
import type { PlainNode } from '../../support/plain-node.ts'

const SIX = [1, 2, 3, 4, 5, 6]
const FIVE = SIX.slice(0, 5)
const stranger = person(9).address
const transfers = { to: 'token', function: 'transfer(address to, uint amount)', class: 'ordinary' }
const call = (to: Address, abi: Abi, functionName: string, ...args: unknown[]): Call => ({
  to,
  value: 0n,
  data: encodeFunctionData({ abi, functionName, args }),
})
const failure = (work: Promise<unknown>) =>
  work.then(
    () => 'it succeeded',
    (error: Error) => error.message,
  )

describe('the NVM on an existing Safe (long)', () => {
  let chain: PlainNode
  let wiring: Wiring
  let folder: NetworkFolder
  let safe: OwnedSafe
  let token: Address
  let signedEarlier: Call
  const [permit, markedPermit] = [keccak256('0x01'), keccak256('0x02')]

  const init = (at: NetworkFolder, more: string) =>
    at.run(`deploy init --systems nvm --organisation Trust --token ${token} --site https://trust.example ${more}`)
  const pay = (assets: bigint) => call(token, erc20Abi, 'transfer', stranger, assets)
  const balance = () =>
    wiring.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [safe.address] })
  /** The contract's error, when the stranger sends a call. */
  const attempt = (made: Call) =>
    wiring.client.call({ ...made, account: stranger }).then(
      () => 'accepted',
      error => {
        const data = revertDataOf(error) ?? expect.fail(error)
        if (data === '0x') return 'refused'
        const { errorName, args } = decodeErrorResult({ abi: nexusGuardAbi as Abi, data })
        return errorName === 'Error' ? `${args}` : errorName
      },
    )
  /** Asks as a token does before it accepts a permit. */
  async function askSignature(message: Hex, signers: number[]) {
    const hash = hashTypedData({
      domain: { chainId: await wiring.client.getChainId(), verifyingContract: safe.address },
      types: { SafeMessage: [{ name: 'message', type: 'bytes' }] },
      primaryType: 'SafeMessage',
      message: { message },
    })
    const abi = parseAbi(['function isValidSignature(bytes32, bytes) view returns (bytes4)'])
    return attempt(
      call(safe.address, abi, 'isValidSignature', message, signers.length ? await signInOrder(signers, hash) : '0x'),
    )
  }
  async function undoing(work: () => Promise<void>) {
    const snapshot = await chain.request('evm_snapshot')
    await work()
    await chain.request('evm_revert', snapshot)
  }
  async function planWith(changes: object) {
    const file = folder.read('network.json')
    folder.edit(changes)
    return failure(folder.plan()).finally(() => folder.write('network.json', file))
  }

  before(async () => {
    chain = await startBareChain()
    wiring = connectPerson(chain.url, 8)
    safe = await createOwnedSafe(wiring, [...SIX, 7])
    const coin = ownArtifact('AuthorizedStablecoin')
    token = await ensureDeployed(wiring, 'token', coin)
    await mined(wiring, 'mint', call(token, coin.abi, 'mint', safe.address, 1_000n))
    folder = await openNetworkFolder(chain)
    await init(folder, `--admin ${safe.address} --nvm-safe ${safe.address}`)
    folder.edit({ nvm: { safe: safe.address, everydayCalls: [transfers] } })
  })
  after(async () => {
    folder?.remove()
    await chain?.stop()
  })

  it('names the steps that an unsuitable Safe must take first', () =>
    undoing(async () => {
      await safe.execute(safe.own('enableModule', stranger))
      await chain.request(
        'hardhat_setStorageAt',
        safe.address,
        keccak256(toHex('guard_manager.guard.address')),
        pad(token),
      )
      expect(await planWith({ seats: [...seats, { ...seats[0], owner: stranger }] }))
        .to.include(`remove the owner ${person(7).address}`)
        .and.include(`add ${stranger} as an owner`)
        .and.include(`disable its module ${stranger}`)
        .and.include(`remove its guard ${token}`)
      const copy = placed(safeArtifact('Safe.sol/Safe'), [], permit)
      await mined(wiring, 'other code', { to: SINGLETON_FACTORY, data: copy.data })
      const pretender = await createOwnedSafe(wiring, [...SIX, 7], copy.address)
      expect(await pretender.read('VERSION')).to.equal('1.5.0')
      expect(await planWith({ nvm: { safe: pretender.address } })).to.include("none of Safe's own addresses")
    }))

  it('refuses a class for the Safe itself, and entries that would classify nothing', async () => {
    const refusal = (entry: object) =>
      planWith({ nvm: { safe: safe.address, everydayCalls: [{ ...transfers, ...entry }] } })
    expect(await refusal({ to: safe.address, function: 'setGuard(address)' })).to.include('is the Safe or a contract')
    expect(await refusal({ to: stranger })).to.include('there is no contract')
    expect(await refusal({ function: 'transfer' })).to.include('a signature such as')
  })

  it('says what the owners lose, and takes the Safe over when two of them have applied', async () => {
    const library = safeArtifact('libraries/SignMessageLib.sol/SignMessageLib')
    await safe.execute(
      call(await ensureDeployed(wiring, 'library', library), library.abi, 'signMessage', markedPermit),
      { operation: 1 },
    )
    await safe.execute(call(token, erc20Abi, 'approve', stranger, 10n))
    signedEarlier = await safe.sign(pay(1_000n), { ahead: 2n })
    expect([await askSignature(permit, FIVE), await askSignature(markedPermit, [])]).to.deep.equal([
      'accepted',
      'accepted',
    ])

    expect((await folder.apply(8)).done.join()).to.include('deploy the contracts that transaction 2 of the Safe')
    const { left } = await folder.apply(1)
    expect(left.warnings.join('\n'))
      .to.include('2 of 7 owners lose')
      .and.include('allowances survive')
      .and.include('classes limit no amounts')
      .and.include('does not list needs 5 seats and 7 days')
      .and.include(`transfer(address,uint256) of ${token} needs 3 seats`)
    await folder.apply(2)
    expect(folder.read('manifest.json')).not.to.have.property('governance')
    expect((await folder.apply(1)).left).to.deep.include({ changes: [], waits: [] })
    expect(folder.read('manifest.json').governance.safe).to.equal(safe.address)
    expect([await balance(), await safe.read('nonce')]).to.deep.equal([1_000n, 4n])
  })

  it('lets no owners sign past the guard', async () => {
    expect([await askSignature(permit, FIVE), await askSignature(markedPermit, [])]).to.deep.equal([
      'refused',
      'refused',
    ])
    expect(await attempt(signedEarlier), 'too few signatures').to.equal('GS020')
    for (const change of [safe.own('setFallbackHandler', safe.handler), safe.own('setGuard', zeroAddress)])
      expect(await attempt(await safe.sign(change, { signers: FIVE }))).to.equal('Guard_NotAnnounced')
  })

  it('stops a module that was hidden from the list, and no allowance', () =>
    undoing(async () => {
      const slot = keccak256(`${pad(stranger)}${pad('0x01').slice(2)}`)
      await chain.request('hardhat_setStorageAt', safe.address, slot, pad('0x01'))
      expect(await attempt(safe.own('execTransactionFromModule', token, 0n, pay(1n).data, 0))).to.equal(
        'Guard_NotTheModule',
      )
      expect(await attempt(call(token, erc20Abi, 'transferFrom', safe.address, stranger, 10n))).to.equal('accepted')
    }))

  it('lets three seats make an everyday call, and changes its class only by a decision', async () => {
    folder.write('pay.json', [{ to: token, data: pay(400n).data }])
    const opened = await folder.run('nvm open --seat 6 --calls pay.json --reason rent --yes', 7)
    const decision = `--decision ${/decision: (\w+)/.exec(opened)?.[1]}`
    for (const seat of [0, 1, 6])
      await folder.run(`nvm vote ${decision} --seat ${seat} --choice yes --reason rent --yes`, seat + 1)
    await folder.run(`nvm execute ${decision} --yes`)
    expect(await balance()).to.equal(600n)

    folder.edit({ nvm: { safe: safe.address } })
    expect(`${(await folder.plan()).warnings}`).to.include(`0xa9059cbb of ${token} has the class ordinary`)
    folder.edit({ nvm: { safe: safe.address, everydayCalls: [{ ...transfers, class: 'ratification' }] } })
    await folder.apply(3)
    const { to, data } = call(
      folder.read('manifest.json').governance.actionClasses,
      actionClassesAbi,
      'setClasses',
      token,
      ['0xa9059cbb'],
      1,
    )
    expect(folder.read('decisions/classes.json')).to.deep.equal([{ to, data }])
  })

  it('still counts the Safe among those who have paid, once the file names another admin', async () => {
    folder.edit({ admin: stranger })
    const network = await openNetwork({ rpc: chain.url, manifest: folder.at('manifest.json') })
    const given = { file: readNetworkFile(folder.at('network.json')), folder: openFolder(folder.at('.')) }
    const { otherAdmins, safes } = await readAdmins(given, {
      ...network,
      deployer: person(1).address,
      contracts: undefined,
    })
    expect(otherAdmins).to.include(safe.address)
    expect(safes.has(safe.address), 'its owners cannot sign by apply').to.equal(false)
  })

  it('refuses classes that two owners wrote before the network was deployed, also without an archive node', () =>
    undoing(async () => {
      const owned = await createOwnedSafe(wiring, SIX)
      const createdAt = await wiring.client.getBlockNumber({ cacheTime: 0 })
      const [copy, real] = [await openNetworkFolder(chain), await openNetworkFolder(chain)]
      try {
        // The owners learn the network's addresses from its file, on a copy of the chain.
        await init(copy, `--admin ${person(0).address}`)
        real.write('network.json', copy.read('network.json'))
        await undoing(async () => void (await copy.apply()))
        const file = { version: 1, safe: owned.address, seats }
        const { accessManager } = copy.read('manifest.json')
        const place = (given: object) => {
          const { contracts } = placeNvm({ ...parseSeatsFile(given, 'seats.json'), safe: owned.address, accessManager })
          const addresses = Object.entries(contracts).map(([name, { address }]) => [name, address])
          return { ...Object.fromEntries(addresses), safe: owned.address, data: contracts.actionClasses.data }
        }
        const early = place(file)
        await mined(wiring, 'classes', { to: SINGLETON_FACTORY, data: early.data })
        await owned.execute(call(early.actionClasses, actionClassesAbi, 'setClasses', token, ['0xa9059cbb'], 2))
        const writtenAt = await wiring.client.getBlockNumber({ cacheTime: 0 })
        await chain.request('hardhat_mine', '0x5')

        await real.apply()
        real.write('seats.json', file)
        const handOver = () => real.run('deploy hand-over seats.json --yes', 3)
        expect(await failure(handOver())).to.include("the NVM's classes were deployed before the network")
        expect([await owned.read('nonce'), real.read('manifest.json').governance]).to.deep.equal([1n, undefined])

        const fresh = { ...file, seats: seats.with(0, { ...seats[0], until: '2029-01-02' }) }
        real.write('seats.json', fresh)
        expect(await handOver(), 'the remedy').to.include('has 1 of 2 approvals')

        // Endpoints without old state refuse it, or answer as if no contract had existed.
        const { getContractEvents, readContract } = wiring.client
        const check = (placed: typeof early, endpoint: object) => {
          const client = { getCode: async () => undefined, getContractEvents, readContract, ...endpoint }
          return failure(requireYoungerThanNetwork({ client, manifest: real.read('manifest.json') }, placed, false))
        }
        const keeping = (first: bigint, answer: 'refusal' | 'nothing') => ({
          async getContractEvents(query) {
            if (answer === 'refusal' && query.fromBlock < first) throw new Error('history has been pruned')
            return (await getContractEvents(query)).filter(({ blockNumber }) => blockNumber >= first)
          },
        })
        const beforeSetups = {
          getContractEvents: async query =>
            (await getContractEvents(query)).filter(({ eventName }) => eventName !== 'SafeSetup'),
        }
        for (const endpoint of [
          {},
          { getCode: () => Promise.reject(new Error('missing trie node')) },
          keeping(createdAt, 'refusal'),
          keeping(createdAt, 'nothing'),
          beforeSetups,
        ]) {
          expect(await check(early, endpoint)).to.include("the NVM's classes were deployed before the network")
          expect(await check(place(fresh), endpoint)).to.equal('it succeeded')
        }
        for (const answer of ['refusal', 'nothing'] as const)
          expect(await check(early, keeping(writtenAt + 1n, answer))).to.include('use another endpoint')
      } finally {
        for (const one of [copy, real]) one.remove()
      }
    }))

  it('gets the powers of another admin by `deploy hand-over`, unless its owners have altered the NVM (deep)', async () => {
    folder.remove()
    folder = await openNetworkFolder(chain)
    safe = await createOwnedSafe(wiring, SIX)
    await init(folder, `--admin ${person(0).address}`)
    await folder.apply()
    const file = { version: 1, safe: safe.address, seats, everydayCalls: [{ to: stranger, class: 'ordinary' }] }
    folder.write('seats.json', file)
    const handOver = (signer: number, more = '') => folder.run(`deploy hand-over seats.json --yes ${more}`, signer)
    await handOver(0, '--unsigned batch.json')
    const batch: Call[] = folder.read('batch.json').transactions.map((one: Call) => ({ ...one, value: 0n }))
    const { accessManager } = folder.read('manifest.json')
    const parsed = parseSeatsFile(file, 'seats.json')
    const { actionClasses, nvm } = placeNvm({ ...parsed, safe: safe.address, accessManager }).contracts
    await undoing(async () => {
      await safe.execute(
        call(
          nvm.address,
          nexusValidationModuleAbi,
          'replaceSeat',
          5,
          stranger,
          person(6).address,
          parsed.termEndsAt[5],
        ),
      )
      expect(await failure(handOver(3))).to.include('other seats than the file says')
    })
    await undoing(async () => {
      const lowered = call(actionClasses.address, actionClassesAbi, 'setClasses', token, ['0xa9059cbb'], 2)
      const { address: to } = placed(safeArtifact('libraries/MultiSendCallOnly.sol/MultiSendCallOnly'))
      await safe.execute({ to, value: 0n, data: batchOf([lowered, ...batch]) }, { operation: 1 })
      expect(await failure(handOver(0))).to.include('other classes than the file says')
    })
    expect(await handOver(1)).to.include('has 1 of 2 approvals')
    expect(await handOver(2)).to.include(`the admin ${person(0).address} runs this command`)
    expect(await handOver(0)).to.include(`are with the Safe ${safe.address}`)
    expect(await askSignature(permit, FIVE)).to.equal('refused')
  })
})
