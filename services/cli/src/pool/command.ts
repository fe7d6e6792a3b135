import { holdingsOf, type LayerName, layers, viewPool } from '@nexus/cover/legacy/pool/read'
import { isPoolId } from '@nexus/cover/onchain/pools/read'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError } from '@nexus/kit/errors'
import { Command, Option } from 'commander'
import { holders } from '../legacy/pool/holders.ts'
import { planDeposit, planLeave, planPayOut, planWithdraw } from '../legacy/pool/money.ts'
import { books, more, open } from '../legacy/pool/open.ts'
import { holdingRows, poolRows } from '../legacy/pool/text.ts'
import { acting, type WriteOptions, withWrite } from '../shared/act.ts'
import { sending, withExample } from '../shared/example.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import { emit, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { parseAddress, poolOf } from '../shared/suite.ts'
import { audit } from './audit.ts'
import { planBuyForList } from './buy-for-list.ts'
import { list } from './list.ts'
import { planBuy, planCapital, planCollect, planOffers } from './offers.ts'
import { parseCoverId, planCancelCover, planSettleCover } from './settle.ts'

const CALLS = 'file to write the calls to that the governing institutions must decide on (`nexus nvm open --calls`)'

const POOL = 'name of the pool in the manifest, or its address'
const ANY_POOL = `${POOL}, or the ID of a pool with fixed offers`

const COVER = 'ID of the cover, as `nexus pool audit` shows it'

const { act, actAsAnyone } = acting({ abi: eventsAndErrorsAbi, verdict: asVerdict })

interface MoneyOptions extends WriteOptions {
  amount?: string
  layer?: LayerName
}

interface BuyOptions extends WriteOptions {
  offer: string
  amount: string
  holder?: string
  list?: string
  beyondBonds?: true
}

const layerOption = () =>
  new Option(
    '--layer <layer>',
    'only for pools with seasons (default: senior) or fixed offers (default: junior). Junior capital bears losses first and earns more premium',
  ).choices(layers)

export function command(): Command {
  const pool = new Command('pool').description(
    'Open a pool of offers, put capital into it, buy covers, and collect what they pay',
  )
  withExample(withLook(pool.command('show')), 'pool show season --account 0x70997970c51812dc3a010c7d01b50e0d17dc79c8')
    .description(
      'Show the capital of a pool, its season and dates, and what an account has in it and can withdraw when',
    )
    .argument('<pool>', POOL)
    .option('--account <address>', 'account to look up')
    .action(show)
  withExample(withLook(pool.command('audit')), 'pool audit')
    .description(
      'Compute who owns what in the pools with fixed offers, from the events of the chain alone, and check every payment (exit 3 if one is wrong)',
    )
    .argument('[pool]', 'ID of one pool, or the beginning of it (default: all pools)')
    .action(audit)
  withExample(withWrite(pool.command('offer')), `pool offer village-2027.json ${sending}`)
    .description('Open a pool with fixed offers, which nobody can change. Anyone can do this.')
    .argument('<file>', 'the pool and its offers (JSON, described in services/cli/README.md)')
    .action((file: string, options: WriteOptions) => act(options, deps => planOffers(deps, file)))
  pool.addCommand(list())
  pool.addCommand(holders())
  withExample(
    withWrite(pool.command('buy')),
    `pool buy 0x0f…0000 --offer 0 --amount "1000 nxUSD" --holder 0x70997970c51812dc3a010c7d01b50e0d17dc79c8 ${sending}`,
  )
    .description('Buy a cover from a pool with fixed offers')
    .argument('<pool>', 'ID of the pool')
    .requiredOption('--offer <number>', 'number of the offer, from 0')
    .requiredOption('--amount <amount>', 'sum insured, with its token, such as "1000 nxUSD", or base units')
    .option('--holder <address>', 'account that payouts go to (default: yours)')
    .addOption(
      new Option('--list <file>', 'buy for the households of this list, and open it on chain').conflicts('holder'),
    )
    .option('--beyond-bonds', 'for plans: also if all of them together could pay more than the operators would lose')
    .action((name: string, { offer, amount, holder, list: listFile, beyondBonds, ...options }: BuyOptions) =>
      act(options, deps => {
        if (!isPoolId(name)) throw inputError('bad-pool-id', `invalid pool ID "${name}": nexus pool audit lists them`)
        if (!/^\d{1,4}$/.test(offer))
          throw inputError('bad-offer', `invalid --offer "${offer}": expected a number from 0`)
        const to = holder === undefined ? deps.account.address : parseAddress(holder)
        const purchase = { offer: Number(offer), amount, holder: to, beyondBonds: beyondBonds === true }
        return listFile === undefined ? planBuy(deps, name, purchase) : planBuyForList(deps, name, purchase, listFile)
      }),
    )
  withExample(withWrite(pool.command('cancel')), `pool cancel 0x0f…0002 "500 nxUSD" ${sending}`)
    .description('Give back a cover from a pool with fixed offers, or a part of it, while it is still sold')
    .argument('<cover>', COVER)
    .argument('<amount>', 'sum insured to give back, with its token, such as "500 nxUSD", or base units')
    .action((cover: string, amount: string, options: WriteOptions) =>
      act(options, deps => planCancelCover(deps, parseCoverId(cover), amount)),
    )
  withExample(withWrite(pool.command('settle')), `pool settle 0x0f…0002 ${sending}`)
    .description(
      'Settle a cover from a pool with fixed offers, for all its holders. Anyone can do this; keepers do it too.',
    )
    .argument('<cover>', COVER)
    .action((cover: string, options: WriteOptions) =>
      actAsAnyone(options, deps => planSettleCover(deps, parseCoverId(cover))),
    )
  withExample(withWrite(pool.command('deposit')), `pool deposit season --amount "5000 nxUSD" ${sending}`)
    .description('Put money into a pool, to earn premiums and bear losses. Pools with seasons take it between seasons.')
    .argument('<pool>', ANY_POOL)
    .requiredOption('--amount <amount>', 'amount with its token, such as "5000 nxUSD", or base units')
    .addOption(layerOption())
    .action((name: string, { amount, layer, ...options }: MoneyOptions & { amount: string }) => {
      const money = { amount, ...(layer ? { layer } : {}) }
      return act(options, deps =>
        isPoolId(name) ? planCapital(deps, name, money) : planDeposit(deps, poolOf(deps.network.manifest, name), money),
      )
    })
  withExample(withWrite(pool.command('leave')), `pool leave season --amount "1000 nxUSD" ${sending}`)
    .description(
      'Take money out of a pool. Between seasons it is paid at once; otherwise this asks for it, and `nexus pool withdraw` fetches it later.',
    )
    .argument('<pool>', POOL)
    .option('--amount <amount>', 'amount with its token, such as "1000 nxUSD", or base units (default: all of it)')
    .addOption(layerOption())
    .action((name: string, { amount, layer, ...options }: MoneyOptions) =>
      act(options, deps =>
        planLeave(deps, poolOf(deps.network.manifest, name), {
          ...(amount === undefined ? {} : { amount }),
          ...(layer ? { layer } : {}),
        }),
      ),
    )
  withExample(withWrite(pool.command('withdraw')), `pool withdraw season ${sending}`)
    .description(
      'Fetch all that is ready: what you asked for, and what a past season held back for covers that paid less',
    )
    .argument('<pool>', ANY_POOL)
    .option(
      '--account <address>',
      'only for pools with fixed offers: pay this account what is its own (default: yours)',
    )
    .action((name: string, { account, ...options }: WriteOptions & { account?: string }) =>
      act(options, deps => {
        const who = account === undefined ? deps.account.address : parseAddress(account)
        if (isPoolId(name)) return planCollect(deps, name, who)
        if (account === undefined) return planWithdraw(deps, poolOf(deps.network.manifest, name))
        throw inputError('usage', `--account is only for pools with fixed offers, and ${name} is none`)
      }),
    )
  withExample(withWrite(pool.command('pay-out')), `pool pay-out season ${sending}`)
    .description(
      'End a season that is over, and open the next one for deposits. Anyone can do this; keepers do it too.',
    )
    .argument('<pool>', POOL)
    .action((name: string, options: WriteOptions) =>
      actAsAnyone(options, deps => planPayOut(deps, poolOf(deps.network.manifest, name))),
    )
  withExample(withWrite(pool.command('open')), `pool open harvest-2027.json --calls calls.json ${sending}`)
    .description('Deploy a pool. Anyone can do this; the pool backs no policy until it is listed.')
    .argument('<file>', 'settings of the pool (JSON, described in services/cli/README.md)')
    .requiredOption('--calls <file>', CALLS)
    .addOption(
      new Option('--for <what>', 'what the pool backs: policies (`nexus policy`) or covers (`nexus cover`), never both')
        .choices(books)
        .default('policies'),
    )
    .action(open)
  withExample(
    withWrite(pool.command('more')),
    `pool more harvest-2027 --starts 2027-04-01T00:00:00Z --calls calls.json ${sending}`,
  )
    .description(
      'Deploy a second pool with the settings of a running one, for policies that the first has no capital for',
    )
    .argument('<pool>', 'name or address of the first pool')
    .requiredOption('--starts <time>', 'start of its first season (UTC), such as 2018-01-15T12:00:00Z')
    .requiredOption('--calls <file>', CALLS)
    .action(more)
  return pool
}

async function show(name: string, options: LookOptions & { account?: string }): Promise<void> {
  const account = options.account === undefined ? null : parseAddress(options.account)
  const { pool, holdings } = await look(options, async network => {
    const found = await viewPool(network, poolOf(network.manifest, name))
    return { pool: found, holdings: account ? await holdingsOf(network, found, account) : null }
  })
  const title = `${pool.name} (${pool.symbol}), pool ${pool.address}`
  emit(options.json === true, { ...pool, account, holdings }, () =>
    [rows(title, poolRows(pool)), ...(holdings ? [rows(`Account ${account}`, holdingRows(pool, holdings))] : [])].join(
      '\n',
    ),
  )
}
