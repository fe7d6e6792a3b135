import type { ComplaintMessages } from './en.ts'

export const fr: ComplaintMessages = {
  'new.title': 'Porter plainte au sujet d’un versement',
  'new.ask-first':
    'Demandez d’abord : l’argent est allé au compte qui détient l’assurance. Votre coopérative ou quelqu’un d’autre la détient pour vous ? Montrez-lui le versement.',
  'new.see-payout': 'Le versement',
  'new.about': 'Trois arbitres, sans lien avec vous ni avec l’assureur, décident. L’assureur ne peut pas l’empêcher.',
  'new.cover': 'Numéro de votre assurance',
  'new.what': 'Qu’est-ce qui ne va pas ?',
  'why.not-arrived': 'L’argent n’est pas arrivé',
  'why.too-little': 'C’était trop peu',
  'why.nothing': 'Rien n’a été payé, alors que j’y avais droit',
  'why.other': 'Autre chose',
  'new.amount': 'Combien devriez-vous encore recevoir ? ({symbol}, au plus {most})',
  'new.words': 'Que s’est-il passé ? Écrivez-le avec vos propres mots.',
  'new.words-hint':
    'Par exemple : ce que vous avez vu, quel jour, et à qui vous avez demandé. N’écrivez jamais un mot de passe ni un code PIN.',
  'new.next': 'Continuer',

  'draft.title': 'Votre plainte est écrite, mais pas encore déposée',
  'draft.change': 'Modifier',
  'draft.helper': 'La faire déposer pour vous',
  'draft.helper-text':
    'Envoyez le lien à votre coopérative, à un bureau d’aide ou à une personne de confiance. Elle l’ouvre et dépose la plainte pour vous. Gardez le lien : il vous montre aussi ce que devient votre plainte.',
  'draft.private': 'Qui a le lien peut lire ce que vous avez écrit. Personne d’autre.',
  'draft.message':
    'Merci de déposer cette plainte pour moi. On me doit {amount} pour l’assurance {cover}. Le lien contient tout ce qu’il faut :',
  'draft.subject': 'Merci de déposer une plainte pour moi',
  'draft.send': 'Envoyer le lien',
  'draft.file': 'La déposer, pour vous ou pour quelqu’un d’autre',
  'draft.deposit':
    'Vous payez une caution de {amount}. La caution est rendue, sauf si les arbitres rejettent la plainte. D’autres plaintes dans les trois mois coûtent plus.',
  'draft.to': 'Qui reçoit l’argent si les arbitres sont d’accord ?',
  'draft.to-holder': 'Le compte qui détient l’assurance',
  'draft.to-other': 'Un autre compte',
  'draft.to-list': 'Plusieurs familles partagent cette assurance. Saisissez le compte de celle qui porte plainte.',
  'draft.account': 'Compte (0x et 40 caractères)',
  'draft.command':
    'Ce navigateur n’a pas de portefeuille. Ouvrez le lien dans un navigateur qui en a un, ou utilisez cette commande :',
  'draft.no-seller':
    'Cette page ne sait pas qui a vendu l’assurance. Il faut la commande nexus grievance open, avec --respondent.',
  'draft.same-party':
    'Le vendeur de l’assurance ne peut pas déposer cette plainte. Choisissez un autre compte dans votre portefeuille.',
  'draft.poor': 'Ce compte n’a pas assez de {symbol} pour la caution de {amount}. Rien n’a été envoyé.',
  'draft.others': 'Plaintes sur cette assurance',

  'send.mail': 'Écrire à {address}',
  'send.copy': 'Copier le message',

  'none.title': 'Porter plainte',
  'none.text': 'Envoyez ce message à celui qui vous a vendu l’assurance :',
  'none.message': 'Je n’ai pas reçu un versement qui m’est dû : assurance {cover}.',

  'case.title': 'Plainte {id}',
  'case.answering': 'En attente d’une réponse',
  'case.answering-text':
    'L’autre partie peut répondre jusqu’au {time}. Si elle ne le fait pas, des arbitres indépendants décident quand même.',
  'case.mediating': 'L’autre partie a répondu',
  'case.mediating-text':
    'Les deux parties peuvent encore s’entendre sur une somme jusqu’au {time}. Sinon, des arbitres indépendants décident.',
  'case.drawing': 'Les arbitres sont tirés au sort',
  'case.drawing-text': 'Au plus tard le {time}.',
  'case.hearing': 'Les arbitres décident',
  'case.hearing-text': 'Ils ont jusqu’au {time}.',
  'case.appealable': 'Les arbitres ont décidé : {ruling}',
  'case.appealable-text': 'Tout le monde peut faire appel jusqu’au {time}. Sinon, c’est définitif.',
  'case.waits': 'L’étape suivante est possible maintenant',
  'case.waits-text': 'N’importe qui peut s’en charger.',
  'case.unopposed-text':
    'Personne n’a fait appel. N’importe qui peut rendre la décision définitive, pour que l’argent puisse être envoyé.',
  'case.withdrawn': 'La plainte a été retirée',
  'case.settled': 'Les deux parties se sont entendues sur {amount}',
  'case.dismissed': 'Les arbitres ont rejeté la plainte',
  'case.upheld': 'Les arbitres ont donné raison : {ruling}',
  'case.unheard': 'Personne n’a décidé : trop peu d’arbitres ont participé',
  'case.unheard-text': 'La caution est rendue, et vous pouvez porter plainte à nouveau.',
  'case.over': 'C’est définitif.',
  'ruling.rejected': 'la plainte est rejetée',
  'ruling.money': '{amount} pour la personne qui a porté plainte',
  'ruling.no-money': 'la plainte est fondée, mais sans argent',
  'ruling.orders': 'et d’autres mesures : {orders}',
  'remedy.suspension': 'suspension',
  'remedy.delisting': 'retrait du registre',
  'remedy.correction': 'correction des données',
  'remedy.apology': 'excuses',

  'money.waits':
    '{amount}, cautions rendues comprises, attendent d’être envoyés. N’importe qui peut les faire envoyer à la personne qui a porté plainte.',
  'money.missing': 'Pour {amount} de plus, le fonds commun n’a pas d’argent maintenant. Réessayez plus tard.',
  'money.sent': 'L’argent a été envoyé au compte de la personne qui a porté plainte.',
  'money.expired': 'Tout n’a pas été envoyé : le fonds commun n’avait pas l’argent à temps.',

  'case.asks': 'Demande',
  'case.against': 'Contre',
  'case.about': 'Au sujet de',
  'case.about-cover': 'l’assurance {cover}',
  'case.words': 'Ce que la personne a écrit',
  'case.answer': 'Ce que l’autre partie a répondu',
  'case.genuine': 'Ce sont exactement les mots qui ont été déposés.',
  'case.not-genuine': 'Les mots de ce lien ne sont pas ceux qui ont été déposés. Demandez le bon lien.',
  'case.no-words':
    'Les mots ne sont pas publics. Qui a déposé la plainte a un lien qui les montre, aussi aux arbitres.',
  'case.history': 'Ce qui s’est passé',

  'yours.title': 'C’est votre plainte ?',
  'yours.answering': 'Vous n’avez rien à faire maintenant. Revenez après le {time}.',
  'yours.mediating':
    'Si l’autre partie vous propose une somme, vous pouvez l’accepter. Demandez à qui a déposé la plainte pour vous : les deux parties signent.',
  'yours.wait': 'Vous n’avez rien à faire maintenant. Gardez le lien, et montrez-le aux arbitres s’ils le demandent.',
  'yours.appeal':
    'Vous pensez que la décision est fausse ? Demandez à qui a déposé la plainte pour vous de faire appel avant le {time}. Cinq autres arbitres décident alors pour de bon. Cela coûte une caution de {amount}, rendue s’ils vous donnent plus.',
  'yours.waits': 'Envoyez cette page à qui a déposé la plainte pour vous, et demandez-lui de le faire.',
  'appeal.open': 'Faire appel',
  'appeal.text':
    'Cinq autres arbitres décident pour de bon. Votre portefeuille paie une caution de {amount}, rendue si leur décision est meilleure pour vous.',
  'answer.title': 'La plainte est contre vous ?',
  'answer.text': 'Répondez avant le {time}. Sinon, votre silence est enregistré, et les arbitres décident sans vous.',
  'answer.open': 'Répondre',
  'answer.words':
    'Votre réponse. La chaîne n’en garde que l’empreinte : envoyez ensuite le lien de cette page aux arbitres.',
  'answer.other': 'Seul {account} peut répondre. Choisissez ce compte dans votre portefeuille.',
  'arbiter.title': 'Êtes-vous l’un des arbitres ?',
  'arbiter.text':
    'Chaque arbitre décide seul : personne ne voit une décision avant que tous aient décidé ou que le délai soit passé. Ensuite, vous ouvrez la vôtre ici.',
  'arbiter.decide': 'Décider',
  'arbiter.right': 'La plainte est-elle fondée ?',
  'arbiter.no': 'Non',
  'arbiter.yes': 'Oui, et la personne reçoit {amount}',
  'arbiter.orders': 'Ce que la personne demande aussi',
  'arbiter.reasons': 'Vos raisons. La blockchain n’en garde que l’empreinte : gardez le texte vous-même.',
  'arbiter.keep':
    'Ce navigateur garde votre décision jusqu’à ce que vous l’ouvriez. Revenez avec le même navigateur, ou enregistrez une copie : qui ne l’ouvre pas à temps paie une pénalité.',
  'arbiter.copy': 'Enregistrer une copie',
  'arbiter.decided': 'Votre décision est scellée. Ouvrez-la ici dès que tous ont décidé.',
  'arbiter.open': 'Ouvrir votre décision',
  'arbiter.open-text': 'Le temps de décider est passé. Votre décision ne compte que si vous l’ouvrez avant le {time}.',
  'arbiter.opened': 'Votre décision est ouverte et compte.',
  'arbiter.leave': 'Quitter cette plainte',
  'arbiter.leave-text':
    'Si vous connaissez l’une des parties, partez. Votre place reste vide. Vous ne perdez rien et n’êtes pas payé.',
  'arbiter.left': 'Vous avez quitté cette plainte.',
  'arbiter.other':
    'Ce compte n’est pas arbitre de cette plainte, ou a déjà décidé. Rien n’a été envoyé. Choisissez un autre compte dans votre portefeuille.',
  'arbiter.no-copy':
    'Ce navigateur n’a pas votre décision. Rien n’a été envoyé. Utilisez le navigateur dans lequel vous avez décidé, ou la copie avec la commande nexus grievance reveal.',

  'event.CaseOpened': 'La plainte a été déposée',
  'event.CaseAnswered': 'L’autre partie a répondu',
  'event.ExhibitFiled': 'Une preuve a été ajoutée',
  'event.PanelDrawn': 'Les arbitres ont été tirés au sort',
  'event.PanelRuled': 'Les arbitres ont décidé',
  'event.CaseAppealed': 'Quelqu’un a fait appel',
  'event.CaseSettled': 'Les deux parties se sont entendues',
  'event.CaseClosed': 'La plainte a été close',
  'event.Apologised': 'L’autre partie s’est excusée',
}
