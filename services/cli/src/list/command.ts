import { inputError, tryAgainError } from '@nexus/kit/errors'
import { getDirectory } from '@nexus/lib/actions/get-directory'
import { type Directory, type DirectoryPage, type DirectoryQuery, directoryOrders } from '@nexus/lib/directory/types'
import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { type Fields, flag, type Input, oneOf, optional, required, withDefault } from '../shared/fields.ts'
import { subgraphField } from '../shared/network-options.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { decisionLine, holdingLine, offerLine, pageText, payoutLine, poolLine, roundLine } from './text.ts'

function parseCount(text: string, name: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a whole number from 0`)
}

const pageOptions = <Order extends string>(orders: readonly [Order, ...Order[]]) => ({
  search: optional('words', 'only rows with all these words, or with an ID that begins so'),
  orderBy: withDefault(optional('order', 'sort by this', oneOf(orders)), orders[0]),
  direction: optional('direction', 'default: asc for names, prices and ends of sales', oneOf(['asc', 'desc'])),
  offset: withDefault(optional('number', 'skip this many rows', parseCount), '0'),
  limit: withDefault(optional('number', 'show at most this many rows', parseCount), '25'),
  subgraph: subgraphField,
})

interface ListSpec<Order extends string, Options extends Fields, Row> {
  description: string
  example: string
  orders: readonly [Order, ...Order[]]
  options: Options
  read(directory: Directory, input: DirectoryQuery<Order> & Input<Options>): Promise<DirectoryPage<Row>>
  line(row: Row): string
}

const list = <Order extends string, Options extends Fields, Row>(spec: ListSpec<Order, Options, Row>) =>
  query<DirectoryPage<Row>, Fields, Fields>({
    description: spec.description,
    example: spec.example,
    options: { ...spec.options, ...pageOptions(spec.orders) },
    async read(parsed, { client, manifest }) {
      const input = parsed as DirectoryQuery<Order> & Input<Options> & { subgraph?: string } // the options above
      return spec.read(await getDirectory(client, { manifest, subgraph: input.subgraph }), input)
    },
    text: page => pageText(page, spec.line),
    verify({ unreadable }) {
      if (unreadable.length > 0) throw tryAgainError('read-failed', `${unreadable.length} of the rows cannot be read`)
    },
  })

const anyToken = flag('also in tokens that the manifest does not list')

const lists = {
  offers: list({
    description: 'List the offers that are on sale, or will be.',
    example: '--search "drought kisumu" --order-by price',
    orders: directoryOrders.offers,
    options: { all: flag('also offers that are not on sale'), anyToken },
    read: (directory, input) => directory.offers({ ...input, isOnSale: !input.all, assets: input.anyToken && 'any' }),
    line: offerLine,
  }),
  pools: list({
    description: 'List pools with their capital, premiums and payouts.',
    example: '--order-by payouts',
    // The newest come first, as in `nexus pool list`.
    orders: ['newest', ...directoryOrders.pools.filter(order => order !== 'newest')],
    options: { anyToken },
    read: (directory, input) => directory.pools({ ...input, assets: input.anyToken && 'any' }),
    line: poolLine,
  }),
  holdings: list({
    description: "List an account's covers, deposits and premium shares, and what it can collect.",
    example: '--account 0x70997970c51812dc3a010c7d01b50e0d17dc79c8',
    orders: directoryOrders.holdings,
    options: { account: required('address', 'the holder', parseAddress) },
    read: (directory, input) => directory.holdings(input),
    line: holdingLine,
  }),
  payouts: list({
    description: 'List the settlements that made a payout due.',
    example: '--order-by amount',
    orders: directoryOrders.payouts,
    options: { anyToken },
    read: (directory, input) => directory.payouts({ ...input, assets: input.anyToken && 'any' }),
    line: payoutLine,
  }),
  decisions: list({
    description: 'List the decisions of the seats.',
    example: '--open',
    orders: directoryOrders.decisions,
    options: { open: flag('only those that can still be voted on or executed') },
    read: (directory, input) => directory.decisions({ ...input, isOpen: input.open }),
    line: decisionLine,
  }),
  rounds: list({
    description: 'List funding rounds.',
    example: '--search water',
    orders: directoryOrders.rounds,
    options: {},
    read: (directory, input) => directory.rounds(input),
    line: roundLine,
  }),
}

export const command = (): Command =>
  build('list', group('Search offers, pools, holdings, payouts, decisions and rounds', lists))
