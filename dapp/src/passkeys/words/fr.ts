import type { PasskeyMessages } from './en.ts'

export const fr: PasskeyMessages = {
  'key.continue': 'Continuer avec mon empreinte',
  'key.show': 'Le voir pour mon compte à empreinte',
  'key.refused': 'Votre téléphone ne l’a pas confirmé : rien n’a été fait. Réessayez.',
  'key.failed': 'Ce téléphone n’a pas pu utiliser de clé d’accès :',
  'key.needs-wallet': 'Cette étape demande un portefeuille. Un compte à empreinte ne peut pas la faire.',
  'key.not-owner':
    'Ce téléphone ne peut pas utiliser le compte pour l’instant. Ouvrez « Mon compte » pour savoir quoi faire.',
  'key.not-accepted': 'La blockchain ne l’accepte pas pour l’instant : rien n’a été payé.',

  'start.text':
    'Votre téléphone garde la clé de votre compte. Vous confirmez avec votre empreinte, votre visage ou votre code. Il ne faut ni application ni mot de passe.',
  'start.make': 'Créer mon compte',
  'start.find': 'J’ai un compte : confirmer deux fois',

  'order.waits': 'Confirmé. En attente de la blockchain.',
  'order.no-payer':
    'Vous avez confirmé, mais personne ne paie encore les frais de réseau. Cette page continue de demander.',
  'order.other-way': 'Faire payer les frais par quelqu’un d’autre',
  'order.link':
    'Toute personne ayant un portefeuille peut l’envoyer depuis ce lien, sans pouvoir le modifier. Si personne ne le fait avant le {time}, rien n’est payé et vous pouvez recommencer.',
  'order.own-wallet': 'J’ai un portefeuille',
  'order.over':
    'Cela n’a pas été fait et rien n’a été payé. Le délai est passé, ou votre compte a fait autre chose avant.',
  'order.again': 'Recommencer',

  'carry.title': 'Payer des frais de réseau pour quelqu’un',
  'carry.text':
    'Le titulaire de ce compte vous demande d’envoyer une demande à la blockchain. Vous ne payez que les frais de réseau.',
  'carry.done': 'C’est fait. Merci.',

  'me.title': 'Mon compte',
  'me.none': 'Les comptes à empreinte ne sont pas disponibles ici',
  'me.bad-link': 'Il manque une partie de ce lien. Redemandez-le.',
  'me.receive': 'Pour recevoir de l’argent ou une couverture, donnez votre numéro de compte :',
  'me.copy': 'Copier le numéro',
  'me.covers': 'Mes couvertures',
  'me.leave': 'Utiliser un autre compte',
  'me.leave-text': 'Cette page oublie le compte. La clé d’accès reste sur votre téléphone et permet de le rouvrir.',
  'me.forget': 'Se déconnecter',

  'pay.title': 'Envoyer de l’argent',
  'pay.amount': 'Montant',
  'pay.to': 'Vers le compte',
  'pay.bad-amount': 'Saisissez un montant de {balance} au plus.',
  'pay.bad-account': 'Ce numéro de compte n’est pas correct. Recopiez-le : il commence par 0x et compte 42 caractères.',
  'pay.check': 'Vous envoyez {amount} à {to}. Personne ne peut l’annuler.',
  'pay.done': '{amount} sont arrivés sur {to}.',

  'trust.title': 'Si vous perdez votre téléphone',
  'trust.nobody': 'Sans personnes de confiance, personne ne peut vous rendre ce compte.',
  'trust.rule':
    '{threshold} de ces {count} personnes peuvent transférer votre compte sur un nouveau téléphone. Vous avez {delay} pour l’empêcher.',
  'trust.link': 'Envoyez ce lien à chacune dès maintenant. Vous en aurez besoin sur un nouveau téléphone.',
  'trust.choose': 'Choisir mes personnes de confiance',
  'trust.accounts': 'Leurs numéros de compte, un par ligne. Trois personnes, c’est un bon choix.',
  'trust.threshold': 'Combien doivent être d’accord',
  'trust.delay': 'Votre délai pour les en empêcher',
  'trust.bad-account': '« {text} » n’est pas le numéro de compte d’une autre personne.',
  'trust.too-many': 'Indiquez sept personnes au plus, chacune une seule fois.',
  'trust.check':
    'Ensemble, {threshold} de ces {count} personnes peuvent prendre votre compte et son argent, sauf si vous les en empêchez sous {delay}. N’indiquez que des personnes que vous connaissez bien.',
  'trust.done': 'Votre choix est enregistré.',

  'stop.title': 'Votre compte est en cours de transfert vers un autre téléphone',
  'stop.look': 'L’empêcher',
  'stop.text':
    'Vos personnes de confiance ont donné leur accord. À partir du {time}, l’autre téléphone peut prendre votre compte et son argent. Si ce téléphone n’est pas le vôtre, empêchez-le maintenant.',
  'stop.done': 'C’est arrêté. Parlez à vos personnes de confiance, ou choisissez-en d’autres.',

  'lost.title': 'J’ai perdu mon téléphone',
  'lost.text':
    'Votre nouveau téléphone a peut-être déjà votre clé d’accès : essayez d’abord. Sinon, vos personnes de confiance peuvent vous rendre votre compte. Elles ont un lien avec son numéro.',
  'lost.account': 'Votre numéro de compte',
  'lost.make': 'Demander mon compte',
  'lost.nobody': 'Ce compte n’a pas de personnes de confiance : personne ne peut le transférer sur ce téléphone.',
  'lost.getting': 'Récupérer votre compte',
  'lost.ask':
    'Ce téléphone ne peut pas utiliser le compte pour l’instant. Envoyez ce lien à vos personnes de confiance. Puis appelez-les ou voyez-les, et lisez-leur ce code :',
  'lost.agreed': 'Accords reçus : {count}. Nécessaires : {threshold}.',
  'lost.wait': 'Assez de personnes ont donné leur accord. Revenez le {time} pour reprendre votre compte.',
  'lost.ready': 'L’attente est finie. Reprenez votre compte : l’ancien téléphone ne pourra plus l’utiliser.',

  'help.title': 'Aider quelqu’un à récupérer son compte',
  'help.text': 'Quelqu’un vous demande de transférer ce compte, avec tout son argent, sur un nouveau téléphone :',
  'help.call':
    'Un voleur peut aussi envoyer un tel lien. Appelez ou voyez le titulaire, et demandez le code affiché sur son nouveau téléphone. Ne le prenez jamais dans un message.',
  'help.code': 'Le code que le titulaire vous lit',
  'help.other-code':
    'Ce code ne correspond pas au lien. Vérifiez les chiffres. S’ils sont justes, le lien ne vient pas du titulaire.',
  'help.not-trusted': 'Le titulaire n’a pas désigné votre compte {account} comme personne de confiance.',
  'help.done': 'Vous avez donné votre accord. Merci.',
  'help.undo': 'Retirer mon accord',
  'help.undone': 'Votre accord est retiré.',
  'help.over': 'Le compte est maintenant sur le nouveau téléphone.',
}
