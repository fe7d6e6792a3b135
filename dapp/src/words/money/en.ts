export const en = {
  'send.with': 'Continue with {wallet}',
  'send.no-wallet':
    'This browser has no wallet. Open this page in the browser of a wallet app, or send it to somebody who has one.',
  'send.look': 'Look at your wallet: it asks you to confirm.',
  'send.step': 'Step {step} of {steps}. Look at your wallet: it asks you to confirm.',
  'send.sent': 'Sent. Waiting for the blockchain. You can close this page and come back.',
  'send.stay': 'Sent. Waiting for the blockchain. Stay on this page: another step follows.',
  'send.explorer': 'See the transaction',
  'send.nothing-happens': 'Does nothing happen?',
  'send.unknown':
    'This page does not know whether your wallet sent it. Look at the list of transactions in your wallet. Start again only if it was not sent, or was cancelled.',
  'send.start-again': 'It was not sent: start again',
  'send.more': 'Back',
  'send.refused': 'You said no in your wallet, so this was not sent.',
  'send.no-ether':
    'This account has too little money for the network fee, so this was not sent. Choose another account in your wallet.',
  'send.not-accepted': 'The blockchain does not accept this now, so it was not sent.',
  'send.failed': 'The blockchain refused this after it was sent. Only the network fee was paid.',
  'send.go-on': 'Continue',
  'send.speed-up':
    'The network has it. If it takes too long, speed it up or cancel it in your wallet: this page notices.',
  'send.replaced':
    'You cancelled this in your wallet, or sent something else in its place. Only the network fee was paid.',
  'send.broken': 'That did not work: {message}',

  'offers.intro':
    'An insurer sends you an offer as a link or as a file. Open the link, or choose the file here. It stays on your device.',
  'offers.file': 'Offer of an insurer',
  'offers.none': 'No cover is on sale now.',
  'offers.buy-by': 'until {day}',
  'offers.price': 'costs {price}, on sale until {day}',
  'offers.missing': 'Offers that cannot be shown now: {missing}.',
  'offer.most': 'is the most that this cover pays',
  'offer.price': 'Price',
  'offer.you-pay': 'You pay',
  'offer.holder': 'Payouts go to',
  'offer.buy-by': 'On sale until',
  'offer.cancel': 'Cancelling',
  'offer.cancel-text':
    'Until {until}, the account that gets the payouts can cancel and gets {part} back. Then it gets less each day, and nothing from {end} on.',
  'offer.no-cancel': 'Not possible.',
  'offer.ask': 'The insurer sets the price. Ask for an offer, and name these terms:',
  'offer.not-for-sale': 'Not for sale',
  'offer.withdrawn': 'The insurer does not sell this any more, or has not published it yet. Ask the insurer.',
  'offer.bad':
    'This offer cannot be read, or it was changed after the insurer signed it. Do not pay. Ask the insurer for a new one.',
  'offer.elsewhere':
    'This offer is for another blockchain or for other contracts than this page. Ask the insurer for the right page.',
  'offer.unknown-pool': 'The money would go to a pool that is not approved here. Do not pay.',
  'offer.expired': 'This offer ended on {day}. Ask the insurer for a new one.',
  'buy.text':
    'You pay {price}, and a small network fee that your wallet shows. Your wallet can ask twice: first to let the pool take exactly this price, then to buy.',
  'buy.for-other': 'You pay, and somebody else gets the payouts: {holder}. This money does not come back to you.',
  'buy.no-wallet':
    'This browser has no wallet. Anybody who has one can pay for this cover: send them this page. The payouts still go to the account above.',
  'buy.too-little': 'This account has {balance}, and the price is {price}. Nothing was sent.',
  'buy.no-capital': 'The pool has too little free money for this cover now. Nothing was paid.',
  'buy.not-now': 'The pool does not sell this cover now. Nothing was paid. Ask the insurer for a new offer.',
  'buy.done': 'You paid {price}, and the cover is bought.',
  'buy.bought': 'This cover is bought.',
  'buy.see': 'See the cover',

  'cancel.title': 'Cancel this cover',
  'cancel.text':
    'You get {refund} back, and the cover ends. The later you cancel, the less you get. You pay only the network fee.',
  'cancel.not-yours':
    'Only the account that gets the payouts can cancel. Nothing was sent. Choose that account in your wallet.',
  'cancel.done': 'The cover is cancelled. {refund} arrived in your account.',

  'claim.intro':
    'Some covers belong to a list of households, and each gets its share of the payout. Choose the list here, or the file that your cooperative gave you. It stays on your device.',
  'claim.no-wallet-needed':
    'A household needs no wallet and pays nothing. Anybody who has a wallet can send it the money: a neighbour, the cooperative, the insurer. It can only go to the account of the household.',
  'claim.file': 'File with the list or the share',
  'claim.bad': 'This file holds no list and no share, or it was changed. Ask for it again.',
  'claim.account': 'Account of one household',
  'claim.not-in-list': 'This account is not in the list. Check that it is complete.',
  'claim.all': 'All households in this list: {households}',
  'claim.waits': 'waits for this household. It was not sent yet.',
  'claim.paid': 'was sent to this household',
  'claim.nothing': 'Nothing yet',
  'claim.not-yet': 'The cover has not paid anything to this list yet.',
  'claim.over': 'The time to collect is over. What was left went to the shared fund.',
  'claim.to': 'Account',
  'claim.until': 'Collect until',
  'claim.how': 'Get it sent',
  'claim.cost':
    'Whoever sends it pays only the network fee, which the wallet shows. The wallet can ask more than once.',
  'claim.all-paid': 'Everything was sent already.',
  'claim.done': 'Arrived: {amount}. Households: {households}.',

  'beyond-bonds':
    'Covers of {covers} depend on the operators who measure, and these would lose bonds of {bonds} for a false result. So their bonds alone do not protect you: somebody must notice a false result and dispute it in time.',
  'pool.link': 'Pool “{pool}”',
  'pool.capital': 'is in the pool “{pool}”',
  'pool.senior': 'Senior: bears losses last',
  'pool.junior': 'Junior: bears losses first',
  'pool.locked': 'Kept for covers that were sold',
  'pool.free': 'Free for new covers',
  'pool.leaving': 'Asked back, not paid yet',
  'pool.open': 'Season {season} starts on {day}. Until then, anybody can put money in or take it out.',
  'pool.running': 'Season {season} runs until {day}.',
  'pool.waiting': 'Season {season} ended on {day}. The last payouts are being settled.',
  'pool.give': 'Put money in',
  'pool.closed':
    'The season has begun, so the pool takes no money now. It does again once this season is paid out: on {day} or later.',
  'pool.risk':
    'You earn a part of what people pay for their covers. If covers pay out, you can lose some of your money, or all of it.',
  'pool.until-season': 'You can take it out at once until {start}. Then it stays until {end} or longer.',
  'pool.until-notice': 'To get it back, you ask for it. That takes {notice}, or longer while covers need it.',
  'pool.layer': 'Risk',
  'pool.choose-senior': 'Senior: bears losses last and earns less',
  'pool.choose-junior': 'Junior: bears losses first and earns more',
  'pool.amount': 'Amount',
  'amount.unreadable': 'This cannot be read as an amount. Write it like this: {example}',
  'amount.too-much': '{most} at most.',
  'pool.no-amount': 'Write an amount above 0.',
  'pool.too-little': 'This account has only {balance}. Nothing was sent.',
  'pool.give-text':
    'You put in {amount}, and pay a small network fee that your wallet shows. Your wallet can ask twice: first to let the pool take exactly this amount, then to put it in.',
  'pool.given': 'Your {amount} arrived in the pool.',
  'pool.mine': 'Your money in this pool',
  'pool.no-wallet': 'To see what is yours, open this page in a browser with a wallet.',
  'pool.show-mine': 'Show it with {wallet}',
  'pool.nothing': 'This account has nothing to collect in this pool.',
  'pool.has': 'You have {amount}',
  'pool.has-senior': 'Senior: you have {amount}',
  'pool.has-junior': 'Junior: you have {amount}',
  'pool.back': 'Amount to take out. Leave it empty for all.',
  'pool.back-now': 'The money comes at once. You pay only the network fee. Your wallet asks twice.',
  'pool.back-later':
    'You ask for it now, and this cannot be undone. You can collect it on {day} or later. Until then it can still earn and lose. You pay only the network fee.',
  'pool.not-so-much': 'This account has less than that in the pool. Nothing was sent.',
  'pool.asked': 'You asked for it. You can collect it here on {day} or later.',
  'pool.is-leaving': '{amount} was asked back. You can collect it on {day} or later.',
  'pool.collect-text': '{amount} is ready. Collect it: you pay only the network fee.',
  'pool.collected': '{amount} arrived in your account.',
  'pool.end': 'End this season',
  'pool.end-text':
    'The season is over. Once somebody ends it here, people can take their money out, and the next season opens. Anybody can do this. You pay only the network fee.',
  'pool.ended': 'The season has ended, and the next one is open.',
} as const

/** A language has every text, or it does not compile. */
export type MoneyMessages = Record<keyof typeof en, string>
