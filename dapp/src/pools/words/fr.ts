import type { PoolsMessages } from './en.ts'

export const fr: PoolsMessages = {
  'pools.title': 'Verser de l’argent dans un fonds',
  'pools.intro':
    'Un fonds paie les personnes dont l’assurance paie. Vous gagnez une partie du prix des assurances. Si beaucoup d’assurances paient, vous perdez une partie de votre argent, ou tout.',
  'pools.none': 'Aucun fonds ne prend d’argent en ce moment.',
  'pools.takes': 'prend de l’argent jusqu’au {day}',
  'pools.sells': 'vend des assurances jusqu’au {day}',
  'pools.ended': 'terminé le {day}',
  'pools.earlier': 'Fonds plus anciens',

  'pool.in': 'ont été versés dans ce fonds. Il paie les personnes dont l’assurance paie.',
  'pool.early':
    'Chacun peut y verser de l’argent jusqu’au {start}. Ensuite, ce fonds vend des assurances jusqu’au {end}.',
  'pool.selling':
    'Ce fonds vend des assurances jusqu’au {end}. Ensuite, ceux qui ont versé de l’argent le touchent ici.',
  'pool.over': 'Ce fonds s’est terminé le {end}. Ceux qui ont versé de l’argent le touchent ici.',
  'pool.more': 'Le reste se libère à la fin des dernières assurances.',
  'pool.depositors': 'Pour ceux qui ont versé de l’argent',
  'pool.manager': 'Ouvert pour',
  'pool.stranger':
    'Chacun peut ouvrir un fonds, et cette page ne sait pas qui a ouvert celui-ci. Lisez ses assurances et ses prix avant d’y verser de l’argent.',
  'pool.token': 'Cette page ne connaît pas le jeton de ce fonds. Son nom peut être faux : {token}',
  'pool.endorsed': 'Les membres du rail « {rail} » recommandent ce fonds.',
  'pool.covers': 'Ce qu’il assure',
  'pool.stays':
    'Votre argent reste dans le fonds jusqu’au {end}. Vous ne pouvez ni le retirer avant, ni changer d’avis.',
  'pool.bond-limit-zero':
    'Ce fonds ne peut vendre des assurances que si les opérateurs ont une caution, et ils n’en ont pas pour l’instant. D’ici là, votre argent ne rapporte rien.',
  'pool.no-senior':
    'Il n’y a pas encore assez d’argent junior pour autant d’argent senior. Versez {most} au plus, ou choisissez junior.',

  'cover.time': 'Assure {period}. {trigger}',
  'cover.costs': 'coûte {price} de la somme assurée',
  'cover.from': 'en vente à partir du {day}',
  'cover.sale': 'En vente à partir du {day}.',
  'cover.until': 'en vente jusqu’au {day}',
  'cover.sold-out': 'épuisée',
  'cover.paid': 'de la somme assurée sont versés. Les titulaires de cette assurance les touchent ici.',
  'cover.paid-so-far': 'de la somme assurée sont versés jusqu’ici. Une mesure suivante peut en ajouter.',
  'cover.nothing': 'Le résultat ne donne droit à rien. Cette assurance est close.',
  'cover.refunded': 'Personne n’a mesuré cela à temps. Les titulaires de cette assurance en récupèrent le prix ici.',
  'cover.pool': 'Le fonds qui la garantit',
  'plan.bonds':
    'Une seule mesure fausse pourrait faire payer {most} à tous les plans ensemble. Les opérateurs qui la signent perdraient {bonds}.',

  'pool.no-seller':
    'Le compte que ce fonds désigne comme vendeur ne l’a pas accepté. Le fonds n’a donc ni vendeur ni caution.',
  'pool.disputes':
    'Ce fonds paie même quand une mesure est contestée. Si elle se révèle fausse, les gens gardent cet argent, et ceux qui ont déposé peuvent le perdre.',
  'shares.title': 'Qui d’autre reçoit une part du prix',
  'shares.commission': 'Commission',
  'shares.operators': 'Opérateurs',
  'shares.rail': 'Rail',
  'shares.author': 'Auteur du modèle',
  'sale.no-consent': 'Pas en vente : le vendeur n’a pas accepté ce fonds.',
  'sale.delisted': 'Pas en vente : ce type d’assurance a été retiré.',
  'sale.no-committee': 'Pas en vente : aucun opérateur ne peut la mesurer pour l’instant.',
  'sale.no-seller': 'Pas en vente : son bailleur n’a pas désigné de vendeur.',
  'basket.title': 'Une assurance en plusieurs parties',
  'basket.sum': 'Elle verse le total de ses parties, et au plus {most} de la somme assurée.',
  'basket.largest': 'Seule compte la partie qui verse le plus. Elle verse au plus {most} de la somme assurée.',
  'basket.smallest': 'Seule compte la partie qui verse le moins. Elle verse au plus {most} de la somme assurée.',
  'basket.part': 'Partie {number} : son versement complet vaut {share} de la somme assurée.',
  'basket.refund': 'Certaines parties n’ont pas été mesurées à temps. Leur part du prix est remboursée.',
  'document.title': 'Comment l’offre se présente',
  'document.claims':
    'Celui qui a ouvert le fonds a écrit ceci. Ses dates, limites et règles de versement correspondent à l’assurance. Personne n’a vérifié le reste du texte.',
  'document.name': 'Nom',
  'document.place': 'Lieu',
  'document.source': 'Mesuré par',
  'document.seller': 'Vendeur',
  'document.past':
    'De {first} à {last}, elle aurait payé {paid} années sur {years} : en moyenne {loss} de la somme assurée par an.',
  'document.adjusted': 'Ces années ont été corrigées de l’évolution du climat.',
  'document.rehearsed.service':
    'Le vendeur déclare un essai préalable : la mesure a fonctionné du {first} au {last}, avec les données de la source.',
  'document.rehearsed.file':
    'Le vendeur déclare un essai préalable : la mesure a fonctionné du {first} au {last}, avec son propre fichier.',
  'document.notRehearsed':
    'Sans essai préalable : le vendeur n’a pas montré sur des données passées que cette couverture peut être mesurée.',
  'document.wording': 'Texte complet',
  'document.none': 'Cette offre n’a pas de description.',
  'document.missing':
    'La description de cette offre est absente ou illisible. Seules les conditions de cette page comptent.',
  'document.contradicts':
    'Attention : la description de cette offre contredit ses conditions, elle n’est donc pas affichée. Seules les conditions de cette page comptent.',

  'buy.subsidy':
    'Un bailleur paie {share} du prix. Seul ce compte peut donc acheter l’assurance, pour ses bénéficiaires : {seller}',
  'buy.title': 'Acheter cette assurance',
  'buy.sum': 'Somme assurée',
  'buy.price': 'Vous payez {price}. L’assurance verse {most} au plus.',
  'buy.cancel': 'Jusqu’au {day}, vous pouvez annuler et récupérer {part} du prix.',
  'buy.no-cancel': 'Vous ne pouvez pas l’annuler.',
  'buy.bond':
    'Le vendeur de cette assurance a déposé une caution de {bond}. Si vous portez plainte et gagnez, elle vous paie en premier.',
  'buy.bond-stays': 'La caution reste en place jusqu’au {day}. Portez plainte avant cette date.',
  'buy.bond-ends':
    'Mais le vendeur peut reprendre sa caution à partir du {day}. Elle aura peut-être disparu quand vous voudrez porter plainte.',
  'buy.no-bond':
    'Le vendeur de cette assurance n’a pas de caution. Si vous portez plainte et gagnez, seul un fonds commun peut vous payer.',
  'buy.for-others': 'L’acheter pour quelqu’un d’autre',
  'buy.account': 'Compte qui reçoit les versements',
  'buy.no-account': 'Ce n’est pas un compte. Il commence par 0x, suivi de 40 chiffres et lettres de a à f.',
  'buy.manager':
    'Seul le compte qui a ouvert ce fonds achète ses assurances, pour les personnes concernées : {manager}',
  'buy.left': 'On ne peut plus assurer ici que {left}.',
  'buy.send': 'Envoyez cette page à la personne qui paie',

  'mine.title': 'Votre part de cette assurance',
  'mine.none': 'Ce compte n’a rien ici.',
  'mine.insured': 'Vous êtes assuré pour {amount}.',
  'mine.senior': 'Argent senior que vous avez versé : {amount}',
  'mine.junior': 'Argent junior que vous avez versé : {amount}',
  'mine.cancel': 'Vous récupérez {refund}, et l’assurance prend fin.',
}
