import type { MoneyMessages } from './en.ts'

export const fr: MoneyMessages = {
  'send.with': 'Continuer avec {wallet}',
  'send.fee': 'Un portefeuille ajoute de petits frais de réseau, et peut demander plusieurs fois.',
  'send.no-wallet':
    'Ce navigateur n’a pas de portefeuille. Ouvrez cette page dans le navigateur d’une application de portefeuille, ou envoyez-la à quelqu’un qui en a un.',
  'send.look': 'Regardez votre portefeuille : il vous demande de confirmer.',
  'send.step': 'Étape {step} sur {steps}. Regardez votre portefeuille : il vous demande de confirmer.',
  'send.allow': 'Cette étape ne fait qu’autoriser le paiement. Une étape suivante l’effectue.',
  'send.sent': 'Envoyé. En attente de la blockchain. Vous pouvez fermer cette page et revenir.',
  'send.stay': 'Envoyé. En attente de la blockchain. Restez sur cette page : une autre étape suit.',
  'send.explorer': 'Voir la transaction',
  'send.nothing-happens': 'Rien ne se passe ?',
  'send.unknown':
    'Cette page ne sait pas si votre portefeuille l’a envoyé. Regardez la liste des transactions dans votre portefeuille. Ne recommencez que si rien n’a été envoyé, ou si l’envoi a été annulé.',
  'send.start-again': 'Rien n’a été envoyé : recommencer',
  'send.more': 'Retour',
  'send.refused': 'Vous avez refusé dans votre portefeuille : rien n’a été envoyé.',
  'send.no-ether':
    'Ce compte n’a pas assez d’argent pour les frais de réseau : rien n’a été envoyé. Choisissez un autre compte dans votre portefeuille.',
  'send.not-accepted': 'La blockchain n’accepte pas cela pour le moment : rien n’a été envoyé.',
  'send.failed': 'La blockchain a refusé l’envoi après coup. Seuls les frais de réseau ont été payés.',
  'send.go-on': 'Continuer',
  'send.speed-up':
    'Le réseau l’a reçu. Si cela dure trop longtemps, accélérez-le ou annulez-le dans votre portefeuille : cette page le remarque.',
  'send.replaced':
    'Vous avez annulé ceci dans votre portefeuille, ou envoyé autre chose à la place. Seuls les frais de réseau ont été payés.',
  'send.broken': 'Cela n’a pas fonctionné : {message}',

  'offers.intro':
    'Un assureur vous envoie une offre par un lien ou un fichier. Ouvrez le lien, ou choisissez le fichier ici. Il reste sur votre appareil.',
  'offers.file': 'Offre d’un assureur',
  'offers.none': 'Aucune assurance n’est en vente actuellement.',
  'offers.buy-by': 'jusqu’au {day}',
  'offers.price': 'coûte {price}, en vente jusqu’au {day}',
  'offers.missing': 'Offres qui ne peuvent pas être affichées maintenant : {missing}.',
  'offer.most': 'au plus : c’est ce que cette assurance peut payer',
  'offer.price': 'Prix',
  'offer.you-pay': 'Vous payez',
  'offer.holder': 'Les versements vont à',
  'offer.buy-by': 'En vente jusqu’au',
  'offer.cancel': 'Annulation',
  'offer.cancel-text':
    'Jusqu’au {until}, le compte qui reçoit les versements peut annuler et récupère {part}. Ensuite, il récupère moins chaque jour, et plus rien à partir du {end}.',
  'offer.no-cancel': 'Pas possible.',
  'offer.ask': 'L’assureur fixe le prix. Demandez-lui une offre en indiquant ces conditions :',
  'offer.not-for-sale': 'Pas en vente',
  'offer.withdrawn': 'L’assureur ne vend plus cette assurance, ou ne l’a pas encore publiée. Demandez-lui.',
  'offer.bad':
    'Cette offre est illisible, ou elle a été modifiée après la signature de l’assureur. Ne payez pas. Demandez-lui une nouvelle offre.',
  'offer.elsewhere':
    'Cette offre est pour une autre blockchain ou d’autres contrats que cette page. Demandez la bonne page à l’assureur.',
  'offer.unknown-pool': 'L’argent irait à un fonds qui n’est pas approuvé ici. Ne payez pas.',
  'offer.expired': 'Cette offre a pris fin le {day}. Demandez une nouvelle offre à l’assureur.',
  'buy.for-other': 'Vous payez, et quelqu’un d’autre reçoit les versements : {holder}. Cet argent ne vous revient pas.',
  'buy.no-wallet':
    'Ce navigateur n’a pas de portefeuille. Toute personne qui en a un peut payer cette assurance : envoyez-lui cette page. Les versements vont quand même au compte ci-dessus.',
  'buy.too-little': 'Ce compte a {balance}, et le prix est de {price}. Rien n’a été envoyé.',
  'buy.no-capital': 'Le fonds n’a pas assez d’argent libre pour cette assurance. Rien n’a été payé.',
  'buy.not-now':
    'Le fonds ne vend pas cette assurance pour le moment. Rien n’a été payé. Demandez une nouvelle offre à l’assureur.',
  'buy.done': 'Vous avez payé {price}, et l’assurance est achetée.',
  'buy.bought': 'Cette assurance est achetée.',
  'buy.see': 'Voir l’assurance',

  'cancel.title': 'Annuler cette assurance',
  'cancel.text': 'Vous récupérez {refund}, et l’assurance prend fin. Plus vous annulez tard, moins vous récupérez.',
  'cancel.not-yours':
    'Seul le compte qui reçoit les versements peut annuler. Rien n’a été envoyé. Choisissez ce compte dans votre portefeuille.',
  'cancel.done': 'L’assurance est annulée. {refund} sont arrivés sur votre compte.',

  'claim.intro':
    'Certaines assurances appartiennent à une liste de ménages, et chacun reçoit sa part du versement. Choisissez ici la liste, ou le fichier que votre coopérative vous a donné. Il reste sur votre appareil.',
  'claim.no-wallet-needed':
    'Un ménage n’a pas besoin de portefeuille et ne paie rien. Toute personne qui a un portefeuille peut lui envoyer l’argent : un voisin, la coopérative, l’assureur. L’argent ne peut aller qu’au compte du ménage.',
  'claim.file': 'Fichier avec la liste ou la part',
  'claim.bad': 'Ce fichier ne contient ni liste ni part, ou il a été modifié. Demandez-le à nouveau.',
  'claim.account': 'Compte d’un ménage',
  'claim.not-in-list': 'Ce compte n’est pas dans la liste. Vérifiez qu’il est complet.',
  'claim.all': 'Tous les ménages de cette liste : {households}',
  'claim.waits': 'attendent ce ménage. Rien n’a encore été envoyé.',
  'claim.paid': 'ont été envoyés à ce ménage',
  'claim.nothing': 'Rien pour l’instant',
  'claim.not-yet': 'L’assurance n’a encore rien versé à cette liste.',
  'claim.over': 'Le délai est passé. Le reste est allé au fonds commun.',
  'claim.to': 'Compte',
  'claim.until': 'À toucher avant le',
  'claim.how': 'Se le faire envoyer',
  'claim.all-paid': 'Tout a déjà été envoyé.',
  'claim.done': 'Arrivé : {amount}. Ménages : {households}.',

  'beyond-bonds':
    'Des assurances de {covers} dépendent des opérateurs qui mesurent, et ceux-ci perdraient des cautions de {bonds} pour un résultat faux. Leurs cautions seules ne vous protègent donc pas : quelqu’un doit remarquer un résultat faux et le contester à temps.',
  'pool.link': 'Fonds « {pool} »',
  'pool.capital': 'sont dans le fonds « {pool} »',
  'pool.senior': 'Senior : supporte les pertes en dernier',
  'pool.junior': 'Junior : supporte les pertes en premier',
  'pool.locked': 'Gardé pour les assurances vendues',
  'pool.free': 'Libre pour de nouvelles assurances',
  'pool.leaving': 'Redemandé, pas encore payé',
  'pool.open': 'La saison {season} commence le {day}. D’ici là, chacun peut verser de l’argent ou le retirer.',
  'pool.running': 'La saison {season} dure jusqu’au {day}.',
  'pool.waiting': 'La saison {season} a pris fin le {day}. Les derniers versements sont en cours.',
  'pool.give': 'Verser de l’argent',
  'pool.closed':
    'La saison a commencé : le fonds ne prend pas d’argent. Il en prendra à nouveau après le paiement de cette saison, le {day} ou plus tard.',
  'pool.risk':
    'Vous gagnez une part de ce que les gens paient pour leur assurance. Si des assurances paient, vous pouvez perdre une partie de votre argent, ou tout.',
  'pool.until-season':
    'Vous pouvez le retirer tout de suite jusqu’au {start}. Ensuite, il reste jusqu’au {end} ou plus longtemps.',
  'pool.until-notice':
    'Pour le récupérer, vous le demandez. Cela prend {notice}, ou plus tant que des assurances en ont besoin.',
  'pool.layer': 'Risque',
  'pool.choose-senior': 'Senior : supporte les pertes en dernier et gagne moins',
  'pool.choose-junior': 'Junior : supporte les pertes en premier et gagne plus',
  'pool.amount': 'Montant',
  'address.unreadable': 'Ce n’est pas un compte. Un compte s’écrit 0x, puis 40 caractères.',
  'address.checksum': 'Ce compte contient une faute de frappe : sa somme de contrôle est fausse. Copiez-le à nouveau.',
  'amount.unreadable': 'Ce montant est illisible. Écrivez-le ainsi : {example}',
  'amount.too-much': '{most} au plus.',
  'pool.no-amount': 'Écrivez un montant supérieur à 0.',
  'pool.too-little': 'Ce compte n’a que {balance}. Rien n’a été envoyé.',
  'pool.give-text': 'Vous versez {amount}.',
  'pool.given': 'Vos {amount} sont arrivés dans le fonds.',
  'pool.mine': 'Votre argent dans ce fonds',
  'pool.no-wallet': 'Pour voir ce qui est à vous, ouvrez cette page dans un navigateur avec un portefeuille.',
  'pool.show-mine': 'Le voir avec {wallet}',
  'pool.nothing': 'Ce compte n’a rien à toucher dans ce fonds.',
  'pool.has': 'Vous avez {amount}',
  'pool.has-senior': 'Senior : vous avez {amount}',
  'pool.has-junior': 'Junior : vous avez {amount}',
  'pool.back': 'Montant à retirer. Laissez vide pour tout retirer.',
  'pool.back-now': 'L’argent arrive tout de suite.',
  'pool.back-later':
    'Vous le demandez maintenant, et cela ne peut pas être annulé. Vous pourrez le toucher le {day} ou plus tard. D’ici là, il peut encore gagner et perdre.',
  'pool.not-so-much': 'Ce compte a moins que cela dans le fonds. Rien n’a été envoyé.',
  'pool.asked': 'Vous l’avez demandé. Vous pourrez le toucher ici le {day} ou plus tard.',
  'pool.is-leaving': 'Redemandés : {amount}. Vous pourrez les toucher le {day} ou plus tard.',
  'pool.collect-text': 'Prêts : {amount}.',
  'pool.collected': 'Arrivés sur votre compte : {amount}.',
  'pool.end': 'Terminer cette saison',
  'pool.end-text':
    'La saison est finie. Dès que quelqu’un la termine ici, chacun peut retirer son argent et la saison suivante s’ouvre. Tout le monde peut le faire.',
  'pool.ended': 'La saison est terminée et la suivante est ouverte.',
}
