export const en = {
  'pools.title': 'Put money into a pool',
  'pools.intro':
    'A pool pays people whose covers pay. You earn a part of what the covers cost. If many covers pay, you lose some of your money, or all of it.',
  'pools.none': 'No pool takes money now.',
  'pools.takes': 'takes money until {day}',
  'pools.sells': 'sells covers until {day}',
  'pools.ended': 'ended on {day}',
  'pools.earlier': 'Earlier pools',

  'pool.in': 'was put into this pool. It pays people whose covers pay.',
  'pool.early': 'Anybody can put money in until {start}. Then this pool sells covers until {end}.',
  'pool.selling': 'This pool sells covers until {end}. Then whoever put money in collects it here.',
  'pool.over': 'This pool ended on {end}. Whoever put money in collects it here.',
  'pool.more': 'More becomes free as the last covers end.',
  'pool.depositors': 'For those who put money in',
  'pool.manager': 'Opened for',
  'pool.stranger':
    'Anybody can open a pool, and this page does not know who opened this one. Read its covers and prices before you put money in.',
  'pool.token': 'This page does not know the token of this pool. Its name may be false: {token}',
  'pool.endorsed': 'The members of the rail “{rail}” endorse this pool.',
  'pool.covers': 'What it covers',
  'pool.stays': 'Your money stays in the pool until {end}. You cannot take it out before, or change your mind.',
  'pool.bond-limit-zero':
    'This pool can sell cover only while the operators have bonds, and they have none now. Until they do, your money earns nothing.',
  'pool.no-senior':
    'There is not enough junior money yet for so much senior money. Put in {most} at most, or choose junior.',

  'cover.time': 'Covers {period}. {trigger}',
  'cover.costs': 'costs {price} of the sum insured',
  'cover.from': 'on sale from {day}',
  'cover.sale': 'On sale from {day}.',
  'cover.until': 'on sale until {day}',
  'cover.sold-out': 'sold out',
  'cover.paid': 'of the sum insured is paid. Whoever has this cover collects it here.',
  'cover.paid-so-far': 'of the sum insured is paid so far. A later measurement can add to it.',
  'cover.nothing': 'The result pays nothing. This cover is closed.',
  'cover.refunded': 'Nobody measured this in time. Whoever has this cover gets its price back here.',
  'cover.pool': 'The pool behind it',
  'plan.bonds':
    'One false measurement could make all plans together pay {most}. The operators who sign it would lose {bonds}.',

  'pool.no-seller':
    'The account that this pool names as its seller has not agreed to it. So the pool has no seller, and no bond stands behind it.',
  'pool.disputes':
    'This pool pays even while a measurement is disputed. If it proves false, people keep that money, and whoever put money in can lose it.',
  'shares.title': 'Who else gets a part of the price',
  'shares.commission': 'Commission',
  'shares.operators': 'Operators',
  'shares.rail': 'Rail',
  'shares.author': 'Author of the model',
  'sale.no-consent': 'Not on sale: the seller has not agreed to this pool.',
  'sale.delisted': 'Not on sale: this kind of cover was withdrawn.',
  'sale.no-committee': 'Not on sale: no operators could measure it now.',
  'sale.no-seller': 'Not on sale: its sponsor has not named a seller.',
  'basket.title': 'A cover in several parts',
  'basket.sum': 'It pays its parts added up, and at most {most} of the sum insured.',
  'basket.largest': 'Only the part that pays most counts. It pays at most {most} of the sum insured.',
  'basket.smallest': 'Only the part that pays least counts. It pays at most {most} of the sum insured.',
  'basket.part': 'Part {number}: its full payout is {share} of the sum insured.',
  'basket.refund': 'Some parts were not measured in time. Their share of the price goes back.',
  'document.title': 'How the offer describes itself',
  'document.claims':
    'Whoever opened the pool wrote this. Its dates, limits and payout rules agree with the cover. Nobody has checked the other words.',
  'document.name': 'Name',
  'document.place': 'Place',
  'document.source': 'Measured by',
  'document.seller': 'Seller',
  'document.past':
    'From {first} to {last} it would have paid in {paid} of {years} years: on average {loss} of the sum insured per year.',
  'document.adjusted': 'These years were adjusted for a changing climate.',
  'document.rehearsed.service':
    'The seller says that it was rehearsed: the measuring worked for {first} to {last}, with data from the source.',
  'document.rehearsed.file':
    'The seller says that it was rehearsed: the measuring worked for {first} to {last}, with the seller’s own file.',
  'document.notRehearsed': 'Not rehearsed: the seller has not shown on past data that this cover can be measured.',
  'document.wording': 'Full wording',
  'document.none': 'This offer has no description of its own.',
  'document.missing': 'The description of this offer is missing or unreadable. Only the terms on this page count.',
  'document.contradicts':
    'Be careful: the description of this offer contradicts its terms, so it is not shown. Only the terms on this page count.',

  'buy.subsidy':
    'A sponsor pays {share} of the price. So only this account can buy the cover, for the people it is for: {seller}',
  'buy.title': 'Buy this cover',
  'buy.sum': 'Sum insured',
  'buy.price': 'You pay {price}. The cover pays {most} at most.',
  'buy.cancel': 'Until {day} you can cancel and get {part} of the price back.',
  'buy.no-cancel': 'You cannot cancel it.',
  'buy.bond': 'Who sells this cover has bonded {bond}. If you complain and win, you are paid from it first.',
  'buy.bond-stays': 'The bond stays until {day}. Complain before then.',
  'buy.bond-ends': 'But the seller can take the bond back from {day}. It may be gone when you need to complain.',
  'buy.no-bond': 'Who sells this cover has no bond. If you complain and win, only a shared fund can pay you.',
  'buy.for-others': 'Buy it for somebody else',
  'buy.account': 'Account that gets the payouts',
  'buy.no-account': 'This is no account. It begins with 0x and has 40 more digits and letters from a to f.',
  'buy.manager': 'Only the account that opened this pool buys its covers, for the people they are for: {manager}',
  'buy.left': 'Only {left} can still be insured here.',
  'buy.send': 'Send this page to whoever pays',

  'mine.title': 'Your part of this cover',
  'mine.none': 'This account has nothing here.',
  'mine.insured': 'You are insured for {amount}.',
  'mine.senior': 'Senior money that you put in: {amount}',
  'mine.junior': 'Junior money that you put in: {amount}',
  'mine.cancel': 'You get {refund} back, and the cover ends.',
} as const

/** A language has every text, or it does not compile. */
export type PoolsMessages = Record<keyof typeof en, string>
