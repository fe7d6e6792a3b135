import { once } from 'node:events'
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { text as textOf } from 'node:stream/consumers'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { type Running, startBridge } from '@nexus/payments/bridge/bridge'
import { startMember } from '@nexus/payments/bridge/member'
import { readBridgeConfig, readMemberConfig } from '@nexus/payments/formats/config/bridge'
import { paymentIdOf } from '@nexus/payments/formats/orders/order'
import { readBondSeconds } from '@nexus/payments/store/onchain/contract'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { type RunningKeeper, startKeeper } from '@nexus/payout/keeper/keeper'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import type { Log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Abi, erc20Abi, type Hex, zeroHash } from 'viem'
import type { Answers } from '../../../services/payments/src/formats/orders/answers.ts'
import { deployEarlier } from '../../support/earlier-code.ts'
import { nexus } from '../../support/nexus.ts'
import { readSection } from '../../support/page-section.ts'
import { eventually, getJson } from '../../support/process.ts'
import { readTranscript } from '../../support/transcript.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const page = readSection('docs/how-to/pay.md', 'Pay out on-chain payouts') + readTranscript('correct-payout')
const [officer, manager] = accounts.holders
const provider = accounts.sponsor
const members = accounts.operators.slice(0, 4)

describe('payouts to bank accounts, as their page shows them (long)', () => {
  let w: RecordsWorld
  const services: Running[] = []
  /** All that anybody could read but the people who pay. */
  const said: string[] = []
  const log = Object.fromEntries(
    ['debug', 'info', 'warn', 'error'].map(level => [
      level,
      (fields: object, message: string) => said.push(`${message} ${JSON.stringify(fields)}`),
    ]),
  ) as unknown as Log // it has each level
  let keeper: RunningKeeper | undefined
  /** What the officers were told, each after the path of their webhook. */
  const told: string[] = []
  const webhooks = createServer(async (request, response) => {
    told.push(`${request.url} ${await textOf(request)}`)
    response.end()
  })
  const bank = () => openBank(w.file('bank'), expect.fail)

  before(async () => {
    w = await startRecords({ start: '2027-01-01T00:00:00Z', parameters: { Local: { operatorBondAssets: 0n } } })
    const wallet = w.rpc.walletOf(accounts.deployer)
    for (const { address } of [officer, manager, provider])
      await w.rpc.client.waitForTransactionReceipt({
        hash: await wallet.sendTransaction({ to: address, value: 10n ** 19n }),
      })
    await mint(provider.address, 2_000)
    await w.rpc.send(accounts.governor, {
      address: w.manifest.operatorBonds as Hex,
      abi: operatorBondsAbi as Abi,
      functionName: 'announce',
      args: [members.map(({ address }) => address), members.map(() => zeroHash), 3, 1n, 0],
    })
  })
  after(async () => {
    await keeper?.stop()
    webhooks.close()
    for (const one of services) await one.stop()
    await w?.stop()
  })

  const mint = (to: Hex, tokens: number) =>
    w.rpc.send(accounts.deployer, {
      address: Object.values(w.manifest.assets)[0] as Hex,
      abi: testStablecoinAbi as Abi,
      functionName: 'mint',
      args: [to, BigInt(tokens) * 10n ** 6n],
    })

  async function serviceConfig(name: string, account: Account, more: object): Promise<string> {
    const folder = w.file(name)
    mkdirSync(folder, { recursive: true })
    await writeKeystore(account, path.join(folder, 'key.json'), path.join(folder, 'pass'))
    const { chainId, fiatOrders, registry, deployedAtBlock: fromBlock } = w.manifest
    const chain = { chainId, rpcUrls: [w.chain.url], fiatOrders, registry, fromBlock, confirmations: 1, pollMs: 100 }
    const account_ = { keystoreFile: 'key.json', passphraseFile: 'pass' }
    const config = { account: account_, chain, listen: { port: 0 }, databaseFile: 'store.db', ...more }
    writeFileSync(path.join(folder, 'config.json'), JSON.stringify(config))
    return path.join(folder, 'config.json')
  }

  /** Runs the services that the page leaves to a provider and the payment committee. */
  async function serve(): Promise<void> {
    const account = { template: '../our-bank.json', folder: '../bank' }
    for (const [n, member] of members.entries()) {
      const providers = [{ address: provider.address, payments: account }]
      const more = { providers, unpaidFile: 'unpaid.txt' }
      services.push(await startMember(readMemberConfig(await serviceConfig(`member-${n}`, member, more)), { log }))
    }
    const config = await serviceConfig('bridge', provider, {
      payments: account,
      vault: { folder: '../.nexus/payees', keyFile: '../.nexus/payees.key' },
      purpose: 'Flood relief',
      accepts: [{ asset: Object.values(w.manifest.assets)[0], decimals: 6, rate: '0.92' }],
      members: services.map(({ url }) => url),
      retryMs: 200,
    })
    services.push(await startBridge(readBridgeConfig(config), { log }))
  }

  /** Runs a keeper as `nexus keeper init` configures it, with the list, and a webhook for each officer. */
  async function keep(): Promise<void> {
    const { address } = JSON.parse(await run('nexus keeper init --listen 0 --json'))
    const hash = await w.rpc.walletOf(accounts.deployer).sendTransaction({ to: address, value: 10n ** 18n })
    await w.rpc.client.waitForTransactionReceipt({ hash })
    copyFileSync(w.file('list.json'), w.file('keeper/lists/list.json'))
    await once(webhooks.listen(0, '127.0.0.1'), 'listening')
    const hook = (name: string) => ({
      webhook: { url: `http://127.0.0.1:${(webhooks.address() as AddressInfo).port}/${name}` },
      pauseSeconds: 0,
    })
    const config = readKeeperConfig(w.file('keeper/keeper.json'))
    keeper = await startKeeper(
      {
        ...config,
        chain: { ...config.chain, confirmations: 1, pollMs: 100, idleMs: 100 },
        drandUrls: [],
        officers: { [officer.address]: hook('officer'), [manager.address]: hook('manager') },
      },
      { log },
    )
  }
  const alarmCodes = async () => {
    const { alarms = [] } = (await (await fetch(`${keeper?.url}/ready`)).json()) as { alarms?: { code: string }[] }
    return alarms.map(({ code }) => code)
  }

  const env = () => ({
    PATH: process.env['PATH'] ?? '',
    HOME: w.file('.'),
    NEXUS_RPC: w.chain.url,
    NEXUS_MANIFEST: w.manifestFile,
    OFFICER: officer.address,
    MANAGER: manager.address,
    PROVIDER: provider.address,
    OFFICER_KEY: officer.privateKey,
    MANAGER_KEY: manager.privateKey,
    PROVIDER_KEY: provider.privateKey,
  })
  async function run(line: string): Promise<string> {
    const variables: Record<string, string> = env()
    const words = [...line.trim().matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word = '']) => quoted ?? word)
    const args = words.slice(1).map(word => (word.startsWith('$') ? (variables[word.slice(1)] ?? word) : word))
    const { status, stdout, stderr } = await nexus(args, { cwd: w.file('.'), env: variables })
    expect(status, `${line}${stderr}`).to.equal(0)
    said.push(stdout, stderr)
    return stdout
  }
  /** Lets the bank's days and the time for disputes pass until a command says this. */
  const until = (line: string, text: string) =>
    eventually(`"${text.trim()}"`, async () => {
      bank().pass(1)
      await w.clock.moveBy(DAY / 4)
      return (await run(line)) === text ? text : undefined
    })

  it('reach an account that was corrected and one whose answer is lost, each once', async () => {
    const blocks = [...page.matchAll(/(.*)\n\n?```(\w*)\n([\s\S]*?)^```$/gm)]
    const deposit = blocks.find(([, , , text]) => text?.startsWith('nexus fiat deposit'))?.[3] ?? expect.fail()
    let answer = ''
    for (const [n, [, before = '', language, text = '']] of blocks.entries()) {
      if (language === 'csv' || language === 'json')
        writeFileSync(w.file(/`([\w-]+\.(?:csv|json))`/.exec(before)?.[1] ?? expect.fail(before)), text)
      else if (language === 'sh' && text !== deposit) {
        const shown = blocks[n + 1]?.[2] === '' ? (blocks[n + 1]?.[3] ?? '') : ''
        if (text.startsWith('nexus fiat show')) await until('nexus fiat show', shown)
        answer = await run(text)
        if (text.startsWith('nexus distribution')) {
          await keep()
          await mint(/holder +(0x\w+)/.exec(answer)?.[1] as Hex, 1_500) // as a cover pays
          await eventually('both officers to be told', async () => told.length === 2 || undefined)
          await run(deposit)
          await serve()
        }
      } else if (language === '' && !text.startsWith('nexus')) expect(answer).to.equal(text)
    }
    expect(readFileSync(w.file('people.csv'), 'utf8')).to.match(/R-2,460.00,EUR,returned,.*check the account/)

    const [toManager, toOfficer] = told.slice(0, 2).sort()
    expect(toOfficer).to.match(/^\/officer .*1500 nxUSD wait to be paid to 3 people.*nexus fiat order --approver/)
    expect(toManager).to.match(/^\/manager .*1500 nxUSD.*nexus fiat approve/)
    expect(told.join()).to.include('500 nxUSD wait to be paid to 1 person') // the payment that came back
    await eventually('the keeper to rest', async () => (await alarmCodes()).length === 0 || undefined)
    expect(readdirSync(w.file('keeper/orders'))).to.deep.equal([])

    // what the committee said is there for everybody
    const anchored = await w.rpc.client.getContractEvents({
      address: w.manifest.registry,
      abi: evidenceRegistryAbi,
      eventName: 'AepAnchored',
      strict: true,
      fromBlock: 0n,
    })
    const answers = await Promise.all(
      anchored.map(({ args }) => getJson<Answers>(`${services.at(-1)?.url}/answers/${args.aepId}`)),
    )
    expect(answers.flatMap(one => one?.answers.map(({ isPaid }) => isPaid))).to.deep.equal([true, true, true])

    // what left the account, by the bank's own statement
    bank().pass(1)
    const statements = bank()
      .answers()
      .filter(name => name.includes('statement'))
    const entries = statements.flatMap(name =>
      [...readFileSync(path.join(w.file('bank/out'), name), 'utf8').matchAll(/<Ntry>.*?>([\d.]+)<\/Amt>/gs)].map(
        ([, amount]) => amount,
      ),
    )
    expect(entries).to.deep.equal(['460.00', '460.00', '460.00'])
  })

  it('can be checked by a stranger with the code of a receipt', async () => {
    const rows = readFileSync(w.file('people.csv'), 'utf8').trim().split('\r\n')
    const codeOf = (id: string) =>
      rows
        .find(row => row.startsWith(id))
        ?.split(',')
        .at(-1) ?? expect.fail()
    const check = (code: string) =>
      nexus(['fiat', 'receipt', code, '--rpc', w.chain.url, '--manifest', w.manifestFile, '--json'], {
        env: { PATH: env().PATH, HOME: w.file('stranger') },
      })
    const paid = await check(`https://pay.example.org/#/r/${codeOf('R-1').toLowerCase()}`)
    expect(paid.status).to.equal(0)
    expect(JSON.parse(paid.stdout)).to.include({ state: 'paid', amount: '46000', currency: 'EUR', assets: '500000000' })
    const returned = await check(codeOf('R-2'))
    expect([returned.status, JSON.parse(returned.stdout).state]).to.deep.equal([3, 'returned'])
    const mistyped = await check(codeOf('R-1').replace(/.$/, last => (last === 'A' ? 'B' : 'A')))
    expect([mistyped.status, JSON.parse(mistyped.stderr).code]).to.deep.equal([3, 'no-such-payment'])
    expect((await check('no!')).status).to.equal(2)
  })

  it('are told to people by SMS, once, in their language and with a link to the receipt', async () => {
    const contacts = ['phone,language', '0030 210 1234567,fr', '+254 712 345 678,Kiswahili', ',']
    const rows = readFileSync(w.file('rent.csv'), 'utf8').trim().split('\n')
    writeFileSync(w.file('contacts.csv'), rows.map((row, n) => `${row},${contacts[n]}\n`).join(''))
    await run('nexus fiat import contacts.csv --template our-bank.json --consent "signed forms, May" --by officer')
    const sms = 'nexus fiat sms --pages https://pay.example.org/'
    expect(await run(`${sms} --out messages.csv`)).to.equal(
      '2 messages in messages.csv\n1 payment of people without a phone number in the vault\n',
    )
    expect(readFileSync(w.file('messages.csv'), 'utf8'))
      .to.match(/^302101234567,"?460 EUR sont arrivés\..*https:\/\/pay.example.org\/#\/r\/[0-9A-Z]{9,}/m)
      .and.match(/^254712345678,"?460 EUR zimefika\. /m)
    expect(await run(`${sms} --out again.csv`)).to.match(/^0 messages sent\n/)
  })

  it('come back if no provider takes them in time, and cannot be ordered or approved by one person alone', async () => {
    const [account = ''] = readFileSync(w.file('accounts.csv'), 'utf8').split('\r\n')[1]?.split(',') ?? []
    await mint(account as Hex, 100)
    const order = (approver: string, key: string, out: string) =>
      `nexus fiat order --approver ${approver} --provider ${accounts.keeper.address} --template our-bank.json --rate 0.9 --out ${out} --key-env ${key}`
    const refused = async (line: string) => {
      const { stderr } = await nexus(line.split(' ').slice(1), { cwd: w.file('.'), env: env() })
      return JSON.parse(stderr.slice(stderr.lastIndexOf('{"code"'))).code
    }
    expect(await refused(order(officer.address, 'OFFICER_KEY', 'own.json'))).to.equal('same-person')
    expect(await run(order(manager.address, 'OFFICER_KEY', 'lost.json'))).to.match(/^1 person, 90 EUR for 100 nxUSD\n/)
    expect(await refused('nexus fiat approve lost.json --key-env OFFICER_KEY --yes')).to.equal('not-approver')
    const changed = readFileSync(w.file('lost.json'), 'utf8').replace('"9000"', '"9001"')
    writeFileSync(w.file('changed.json'), changed)
    expect(await refused('nexus fiat approve changed.json --key-env MANAGER_KEY --yes')).to.equal('changed')
    expect(await refused('nexus fiat approve lost.json --key-env MANAGER_KEY --yes')).to.equal('rate-needed')
    expect(await refused('nexus fiat approve lost.json --rate 90 --key-env MANAGER_KEY --yes')).to.equal('other-rate')
    await run('nexus fiat approve lost.json --rate 0.9 --key-env MANAGER_KEY --yes')
    expect(await run('nexus fiat approve lost.json --rate 0.9 --key-env MANAGER_KEY --yes')).to.contain(
      'were sent already',
    )
    expect(await run('nexus fiat show')).to.contain('1 open')
    await w.clock.moveBy(8 * DAY)
    await eventually('the keeper to take it back', async () => (await alarmCodes()).includes('orders-due') || undefined)
    expect(await run('nexus fiat show')).to.contain('1 returned')
    await w.clock.moveBy(2 * DAY)
    await eventually(
      'the keeper to call it late',
      async () => (await alarmCodes()).includes('payout-late') || undefined,
    )

    // Without a keeper, anyone gets it back.
    await keeper?.stop()
    keeper = undefined
    const due = `--due keeper/orders/${readdirSync(w.file('keeper/orders'))[0]}`
    const again = (key: string) => `${order('', key, 'retry.json').replace('--approver ', due)} --retry`
    expect(await refused(again('PROVIDER_KEY'))).to.equal('other-orders')
    expect(await run(again('OFFICER_KEY'))).to.match(/^1 person, 90 EUR for 100 nxUSD\n/)
    await run('nexus fiat approve retry.json --rate 0.9 --key-env MANAGER_KEY --yes')
    await w.clock.moveBy(8 * DAY)
    await run('nexus fiat recover --key-env OFFICER_KEY --yes')
    expect(await run('nexus fiat show')).to.contain('1 returned')
  })

  it('come back from a silent provider once the committee states that they were not paid', async () => {
    await services.pop()?.stop() // the bridge
    const order = `nexus fiat order --approver ${manager.address} --provider ${provider.address} --template our-bank.json`
    await run(`${order} --rate 0.9 --out silent.json --key-env OFFICER_KEY --retry`)
    await run('nexus fiat approve silent.json --rate 0.9 --key-env MANAGER_KEY --yes')
    const [taken] = JSON.parse(readFileSync(w.file('silent.json'), 'utf8')).orders
    const orders = { address: w.manifest.fiatOrders as Hex, abi: fiatOrdersAbi as Abi }
    await w.rpc.send(provider, { ...orders, functionName: 'markSent', args: [taken.order] })

    const urls = services.map(({ url }) => url).join(' ')
    const state = `nexus fiat unpaid ${taken.orderId} --member ${urls} --out answers.json --key-env OFFICER_KEY --yes`
    const doubted = await nexus(state.split(' ').slice(1), { cwd: w.file('.'), env: env() })
    expect([doubted.status, JSON.parse(doubted.stderr).code]).to.deep.equal([75, 'not-confirmed'])
    // people at three institutions asked the bank
    for (const n of [0, 1, 2]) writeFileSync(w.file(`member-${n}/unpaid.txt`), `${taken.orderId}\n`)
    await run(state)
    // a bridge that got no reply in time asks again, which makes no more work
    const confirmed = () => said.filter(text => text.startsWith('answers confirmed')).length
    const before = confirmed()
    const body = readFileSync(w.file('answers.json'), 'utf8')
    const headers = { 'content-type': 'application/json' }
    const replies = await Promise.all(
      [1, 2, 3].map(() => fetch(`${services[0]?.url}/answers`, { method: 'POST', headers, body })),
    )
    expect(replies.map(({ status }) => status)).to.deep.equal([200, 200, 200])
    expect(confirmed() - before).to.equal(1)
    const apply = 'nexus fiat apply answers.json --key-env OFFICER_KEY --yes'
    const early = await nexus(apply.split(' ').slice(1), { cwd: w.file('.'), env: env() })
    expect(early.status).to.equal(75)
    expect(JSON.parse(early.stderr.slice(early.stderr.lastIndexOf('{"code"'))).details.reason).to.equal(
      'Fiat_AnswerNotFinal',
    )
    await w.clock.moveBy(3 * DAY)
    await run(apply)
    expect(await run('nexus fiat show')).to.contain('1 returned')
  })

  it('come back if the bank corrects "paid" after the provider took its bond out, as soon as the provider has money', async () => {
    const orders = { address: w.manifest.fiatOrders as Hex, abi: fiatOrdersAbi } as const
    const { client } = w.rpc
    const events = { ...orders, fromBlock: 0n, strict: true } as const
    const [paid] = await client.getContractEvents({ ...events, eventName: 'OrderPaid' })
    const orderId = paid?.args.orderId ?? expect.fail()
    const [opened] = await client.getContractEvents({ ...events, eventName: 'OrderOpened', args: { orderId } })
    const { args, transactionHash: txHash, logIndex } = opened ?? expect.fail()
    const { asset, assets, recipientId } = args.order
    const owed = () => client.readContract({ ...orders, functionName: 'owedOf', args: [recipientId, asset] })
    const before = await owed()
    await w.clock.moveBy(90 * DAY)
    await w.rpc.send(provider, { ...orders, functionName: 'releaseBond', args: [args.order] })
    const balance = await client.readContract({ ...orders, functionName: 'balanceOf', args: [asset, provider.address] })
    await w.rpc.send(provider, { ...orders, functionName: 'withdraw', args: [asset, balance] })

    const payment = paymentIdOf({ chainId: w.manifest.chainId, contract: orders.address, txHash, logIndex })
    const decision = `payment,result,reason,by,approved by\n${payment},unpaid,letter of the bank,Officer,Manager\n`
    writeFileSync(w.file('bank/decisions.csv'), decision)
    const urls = services.map(({ url }) => url).join(' ')
    await run(`nexus fiat unpaid ${orderId} --member ${urls} --out corrected.json --key-env OFFICER_KEY --yes`)
    await w.clock.moveBy(3 * DAY)
    await run('nexus fiat apply corrected.json --key-env OFFICER_KEY --yes')
    expect(await owed()).to.equal(before)

    const deposit = async (amount: bigint) => {
      await w.rpc.send(provider, {
        address: asset,
        abi: erc20Abi,
        functionName: 'approve',
        args: [orders.address, amount],
      })
      await w.rpc.send(provider, { ...orders, functionName: 'deposit', args: [asset, provider.address, amount] })
    }
    await deposit(assets / 5n)
    await run('nexus fiat recover --key-env OFFICER_KEY --yes')
    expect(await owed()).to.equal(before + assets / 5n)

    const config = readKeeperConfig(w.file('keeper/keeper.json'))
    const chain = { ...config.chain, confirmations: 1, pollMs: 100, idleMs: 100 }
    keeper = await startKeeper({ ...config, chain, drandUrls: [] }, { log })
    const hourly = (what: string, holds: () => Promise<boolean>) =>
      eventually(what, async () => {
        await w.clock.moveBy(3_600)
        return (await holds()) || undefined
      })
    await hourly('the keeper to name the debt', async () => (await alarmCodes()).includes('provider-in-debt'))
    await deposit(assets)
    await hourly('the keeper to collect it', async () => (await owed()) === before + assets)
  })

  it('keep their bond for as long as the contract says, which that of an earlier release does not', async () => {
    const { registry, commons, fiatOrders } = w.manifest
    const earlier = await deployEarlier(w.rpc, 'FiatOrders', registry, commons as Hex)
    expect(await readBondSeconds(w.rpc, fiatOrders as Hex)).to.equal(90 * DAY)
    expect(await readBondSeconds(w.rpc, earlier)).to.equal(undefined)
  })

  it('tell nobody else who the people are', async () => {
    for (const { url } of services)
      for (const route of ['/metrics', '/ready']) said.push(await (await fetch(`${url}${route}`)).text())
    for (const name of ['bridge', ...members.map((_, n) => `member-${n}`)])
      said.push(readFileSync(w.file(`${name}/store.db`)).toString('latin1'))
    const events = await w.rpc.client.getContractEvents({
      address: w.manifest.fiatOrders as Hex,
      abi: fiatOrdersAbi,
      fromBlock: 0n,
    })
    said.push(...events.map(({ data }) => Buffer.from(data.slice(2), 'hex').toString('latin1')))
    for (const file of ['orders.json', 'correction.json', 'accounts.csv', 'list.json', 'keeper/keeper.db'])
      said.push(readFileSync(w.file(file), 'latin1'))
    said.push(...told)
    expect(said.length).to.be.above(50)
    const secrets = /Household|12030000000000\d{4}|1203 0000 0000/
    expect(said.filter(text => secrets.test(text)).map(text => text.slice(0, 200))).to.deep.equal([])
  })

  it('are not planned for rows that are wrong, which a table names without the people', async () => {
    const rows = ['R-7,Household 7,DE00 1203 0000 0000 0000 10,1', 'R-8,Household 8,DE23 1203 0000 0000 0000 10,1']
    writeFileSync(w.file('more.csv'), ['id,name,iban,amount', ...rows, rows[1]?.replace('R-8', 'R-9')].join('\n'))
    const command = 'nexus fiat import more.csv --template our-bank.json --consent "signed forms" --by officer'
    expect(await run(`${command} --dry-run`)).to.match(
      /^0 people in the vault\n3 problems: row 2: .*\nNothing was written\n$/,
    )
    expect(await run(command)).to.equal('0 people in the vault\n3 problems: see more-problems.csv\n')
    const problems = readFileSync(w.file('more-problems.csv'), 'utf8')
    expect(problems)
      .to.match(/^2,wrong number,.*check digits/m)
      .and.match(/^3,duplicate,.*row 4/m)
    expect(problems).not.to.match(/Household|1203/)
  })

  it('can be exported and erased for each person', async () => {
    await run('nexus fiat export R-2 --out r-2.json')
    expect(JSON.parse(readFileSync(w.file('r-2.json'), 'utf8'))).to.have.length(2)
    expect(await run('nexus fiat erase R-2')).to.equal('Erased 2 entries\n')
    const none = await nexus(['fiat', 'export', 'R-2', '--out', 'again.json'], { cwd: w.file('.'), env: env() })
    expect(JSON.parse(none.stderr).code).to.equal('no-such-person')
  })
})
