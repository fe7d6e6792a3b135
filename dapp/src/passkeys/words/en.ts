export const en = {
  'key.continue': 'Continue with my fingerprint',
  'key.show': 'Show it for my fingerprint account',
  'key.refused': 'Your phone did not confirm it, so nothing happened. Try again.',
  'key.failed': 'This phone could not use a passkey:',
  'key.needs-wallet': 'This step needs a wallet. A fingerprint account cannot do it.',
  'key.not-owner': 'This phone cannot use the account now. Open “My account” to see what to do.',
  'key.not-accepted': 'The blockchain does not accept this now, so nothing was paid.',

  'start.text':
    'Your phone keeps the key of your account. You confirm with your fingerprint, face or PIN. You need no app and no password.',
  'start.make': 'Make my account',
  'start.find': 'I have an account: confirm twice',

  'order.waits': 'Confirmed. Waiting for the blockchain.',
  'order.no-payer': 'You confirmed it, but so far nobody pays its network fee. This page keeps asking.',
  'order.other-way': 'Let somebody else pay the fee',
  'order.link':
    'Anybody with a wallet can send it from this link, and cannot change it. If nobody does by {time}, nothing is paid and you can start again.',
  'order.own-wallet': 'I have a wallet',
  'order.over':
    'This was not done, and nothing was paid for it. Its time is over, or your account did something else first.',
  'order.again': 'Start again',

  'carry.title': 'Pay a network fee for somebody',
  'carry.text': 'The owner of this account asks you to send a request to the blockchain. You pay only the network fee.',
  'carry.done': 'It is done. Thank you.',

  'me.title': 'My account',
  'me.none': 'Fingerprint accounts are not available here',
  'me.bad-link': 'A part of this link is missing. Ask for it again.',
  'me.receive': 'To get money or a cover, give people your account number:',
  'me.copy': 'Copy the number',
  'me.covers': 'My covers',
  'me.leave': 'Use another account',
  'me.leave-text': 'This page forgets the account. The passkey stays on your phone, and opens it again.',
  'me.forget': 'Sign out',

  'pay.title': 'Send money',
  'pay.amount': 'Amount',
  'pay.to': 'To the account',
  'pay.bad-amount': 'Type an amount of {balance} at most.',
  'pay.bad-account': 'This account number is not right. Copy it again: it begins with 0x and has 42 characters.',
  'pay.check': 'You send {amount} to {to}. Nobody can undo this.',
  'pay.done': '{amount} arrived at {to}.',

  'trust.title': 'If you lose your phone',
  'trust.nobody': 'Without people you trust, nobody can give you this account back.',
  'trust.rule':
    '{threshold} of these {count} people can move your account to a new phone. You have {delay} to stop that.',
  'trust.link': 'Send each of them this link now. You will need it on a new phone.',
  'trust.choose': 'Choose people I trust',
  'trust.accounts': 'Their account numbers, one on each line. Three people are a good choice.',
  'trust.threshold': 'How many must agree',
  'trust.delay': 'Your time to stop them',
  'trust.bad-account': '“{text}” is not the account number of another person.',
  'trust.too-many': 'Name seven people at most, and each only once.',
  'trust.check':
    '{threshold} of these {count} people together can take your account and its money, unless you stop them within {delay}. Name only people you know well.',
  'trust.done': 'Your choice is saved.',

  'stop.title': 'Your account is being moved to another phone',
  'stop.look': 'Stop it',
  'stop.text':
    'People you trust have agreed. From {time}, the other phone can take your account and its money. If that phone is not yours, stop it now.',
  'stop.done': 'It is stopped. Talk to the people you trust, or choose others.',

  'lost.title': 'I lost my phone',
  'lost.text':
    'Your new phone may have your passkey already: try that first. Otherwise the people you trust can give you your account back. They have a link with its number.',
  'lost.account': 'Your account number',
  'lost.make': 'Ask for my account',
  'lost.nobody': 'This account has no trusted people, so nobody can move it to this phone.',
  'lost.getting': 'Get your account back',
  'lost.ask':
    'This phone cannot use the account now. Send this link to the people you trust. Then call or meet them, and read them this code:',
  'lost.agreed': 'Agreed so far: {count}. Needed: {threshold}.',
  'lost.wait': 'Enough people have agreed. Come back on {time} to take your account.',
  'lost.ready': 'The wait is over. Take your account now: the old phone can then no longer use it.',

  'help.title': 'Help somebody get an account back',
  'help.text': 'Somebody asks you to move this account, with all its money, to a new phone:',
  'help.call':
    'A thief can send such a link too. Call or meet the owner, and ask for the code on the new phone. Never take it from a message.',
  'help.code': 'The code that the owner reads to you',
  'help.other-code':
    'This code does not fit the link. Check the digits. If they are right, the link is not from the owner.',
  'help.not-trusted': 'The owner did not name your account {account} as a trusted person.',
  'help.done': 'You have agreed. Thank you.',
  'help.undo': 'Take my agreement back',
  'help.undone': 'You no longer agree.',
  'help.over': 'The account is on the new phone now.',
}

/** A language has every text, or it does not compile. */
export type PasskeyMessages = Record<keyof typeof en, string>
