/** Texts of the pages for complaints. The other languages have the same keys. */
export const en = {
  'new.title': 'Complain about a payout',
  'new.ask-first':
    'Ask first: the money went to the account that holds the cover. Does your cooperative or somebody else hold it for you? Show them the payout.',
  'new.see-payout': 'The payout',
  'new.about': 'Three arbiters, who have nothing to do with you or the insurer, decide. The insurer cannot stop it.',
  'new.cover': 'Number of your cover',
  'new.what': 'What is wrong?',
  'why.not-arrived': 'The money did not arrive',
  'why.too-little': 'It was too little',
  'why.nothing': 'Nothing was paid, and it should have been',
  'why.other': 'Something else',
  'new.amount': 'How much should you still get? ({symbol}, at most {most})',
  'new.words': 'What happened? Write it in your own words.',
  'new.words-hint': 'For example: what you saw, on which day, and whom you asked. Never write a password or PIN.',
  'new.next': 'Continue',

  'draft.title': 'Your complaint is written, but not filed yet',
  'draft.change': 'Change it',
  'draft.helper': 'Have it filed for you',
  'draft.helper-text':
    'Send the link to your cooperative, an office that helps people, or anybody you trust. They open it and file the complaint for you. Keep the link: it also shows you what becomes of your complaint.',
  'draft.private': 'Whoever has the link can read what you wrote. Nobody else can.',
  'draft.message':
    'Please file this complaint for me. I should get {amount} from cover {cover}. The link has everything you need:',
  'draft.subject': 'Please file a complaint for me',
  'draft.send': 'Send the link',
  'draft.file': 'File it, for yourself or for somebody else',
  'draft.deposit':
    'You pay a deposit of {amount}. The deposit comes back, unless the arbiters reject the complaint. Later complaints within three months cost more.',
  'draft.to': 'Who gets the money if the arbiters agree?',
  'draft.to-holder': 'The account that holds the cover',
  'draft.to-other': 'Another account',
  'draft.to-list': 'Many households share this cover. Enter the account of the one who complains.',
  'draft.account': 'Account (0x and 40 digits)',
  'draft.command': 'This browser has no wallet. Open the link in one that has, or use this command:',
  'draft.no-seller':
    'This page cannot tell who sold the cover. The complaint needs the command nexus grievance open, with --respondent.',
  'draft.same-party': 'The seller of the cover cannot file this complaint. Choose another account in your wallet.',
  'draft.poor': 'This account has too little {symbol} for the deposit of {amount}. Nothing was sent.',
  'draft.others': 'Complaints about this cover',

  'send.mail': 'Write to {address}',
  'send.copy': 'Copy message',

  'none.title': 'Complain',
  'none.text': 'Send this message to whoever sold you the cover:',
  'none.message': 'I did not get a payout that I should have: cover {cover}.',

  'case.title': 'Complaint {id}',
  'case.answering': 'Waits for an answer',
  'case.answering-text':
    'The other side can answer until {time}. If it does not, independent arbiters decide all the same.',
  'case.mediating': 'The other side has answered',
  'case.mediating-text':
    'Both sides can still agree on a sum until {time}. If they do not, independent arbiters decide.',
  'case.drawing': 'Arbiters are chosen by lot',
  'case.drawing-text': 'This happens by {time} at the latest.',
  'case.hearing': 'The arbiters decide',
  'case.hearing-text': 'They have until {time}.',
  'case.appealable': 'The arbiters have decided: {ruling}',
  'case.appealable-text': 'Anybody can appeal until {time}. If nobody does, this is final.',
  'case.waits': 'The next step can be taken now',
  'case.waits-text': 'Anybody can take it.',
  'case.unopposed-text': 'Nobody appealed. Anybody can make this final now, so that the money can be sent.',
  'case.withdrawn': 'The complaint was withdrawn',
  'case.settled': 'Both sides agreed on {amount}',
  'case.dismissed': 'The arbiters rejected the complaint',
  'case.upheld': 'The arbiters agreed: {ruling}',
  'case.unheard': 'Nobody decided, because too few arbiters took part',
  'case.unheard-text': 'The deposit comes back, and you can complain again.',
  'case.over': 'This is final.',
  'ruling.rejected': 'the complaint is rejected',
  'ruling.money': '{amount} for the person who complained',
  'ruling.no-money': 'the complaint is right, but there is no money',
  'ruling.orders': 'and other orders: {orders}',
  'remedy.suspension': 'suspension',
  'remedy.delisting': 'removal from the register',
  'remedy.correction': 'correction of the evidence',
  'remedy.apology': 'apology',

  'money.waits':
    '{amount} is ready and not sent yet, returned deposits included. Anybody can have it sent to the person who complained.',
  'money.missing': 'For {amount} more, the shared fund has no money now. Try again later.',
  'money.sent': 'The money was sent to the account of the person who complained.',
  'money.expired': 'Not all of it was sent: the shared fund did not have the money in time.',

  'case.asks': 'Asked for',
  'case.against': 'Against',
  'case.about': 'About',
  'case.about-cover': 'cover {cover}',
  'case.words': 'What the person wrote',
  'case.answer': 'What the other side answered',
  'case.genuine': 'These are exactly the words that were filed.',
  'case.not-genuine': 'The words in this link are not those that were filed. Ask for the right link.',
  'case.no-words':
    'The words are not public. Whoever filed the complaint has a link that shows them, also to the arbiters.',
  'case.history': 'What happened',

  'yours.title': 'Is this your complaint?',
  'yours.answering': 'You need to do nothing now. Come back after {time}.',
  'yours.mediating':
    'If the other side offers you a sum, you can accept it. Ask whoever filed the complaint for you: both sides sign for it.',
  'yours.wait': 'You need to do nothing now. Keep the link, and show it to the arbiters if they ask.',
  'yours.appeal':
    'Do you think that the decision is wrong? Ask whoever filed for you to appeal by {time}. Five other arbiters then decide for good. It costs a deposit of {amount}, which comes back if they give you more.',
  'yours.waits': 'Send this page to whoever filed the complaint for you, and ask them to do it.',
  'appeal.open': 'Appeal',
  'appeal.text':
    'Five other arbiters decide for good. Your wallet pays a deposit of {amount}, which comes back if they decide better for you.',
  'answer.title': 'Is the complaint against you?',
  'answer.text': 'Answer until {time}. If you do not, your silence is recorded, and arbiters decide without you.',
  'answer.open': 'Answer',
  'answer.words': 'Your answer. The chain keeps only its hash: afterwards, send the link of this page to the arbiters.',
  'answer.other': 'Only {account} can answer. Choose this account in your wallet.',
  'arbiter.title': 'Are you one of the arbiters?',
  'arbiter.text':
    'Each arbiter decides alone: nobody sees a decision until all have decided, or the time for it is over. Then you open yours here.',
  'arbiter.decide': 'Decide',
  'arbiter.right': 'Is the complaint right?',
  'arbiter.no': 'No',
  'arbiter.yes': 'Yes, and the person gets {amount}',
  'arbiter.orders': 'What the person also asked for',
  'arbiter.reasons': 'Your reasons. The blockchain keeps only their hash: keep the words yourself.',
  'arbiter.keep':
    'This browser keeps your decision until you open it. Come back with the same browser, or save a copy: who does not open it in time pays a penalty.',
  'arbiter.copy': 'Save a copy',
  'arbiter.decided': 'Your decision is sealed. Open it here once all have decided.',
  'arbiter.open': 'Open your decision',
  'arbiter.open-text': 'The time to decide is over. Your decision counts only if you open it by {time}.',
  'arbiter.opened': 'Your decision is open and counts.',
  'arbiter.leave': 'Leave this complaint',
  'arbiter.leave-text': 'If you know one of the sides, leave. Your place stays empty. You lose nothing and get no pay.',
  'arbiter.left': 'You have left this complaint.',
  'arbiter.other':
    'This account is no arbiter of this complaint, or has decided already. Nothing was sent. Choose another account in your wallet.',
  'arbiter.no-copy':
    'This browser does not have your decision. Nothing was sent. Use the browser in which you decided, or the saved copy with the command nexus grievance reveal.',

  'event.CaseOpened': 'The complaint was filed',
  'event.CaseAnswered': 'The other side answered',
  'event.ExhibitFiled': 'Evidence was added',
  'event.PanelDrawn': 'Arbiters were chosen by lot',
  'event.PanelRuled': 'The arbiters decided',
  'event.CaseAppealed': 'Somebody appealed',
  'event.CaseSettled': 'Both sides agreed',
  'event.CaseClosed': 'The complaint was closed',
  'event.Apologised': 'The other side apologised',
} as const

/** A language has every text, or it does not compile. */
export type ComplaintMessages = Record<keyof typeof en, string>
