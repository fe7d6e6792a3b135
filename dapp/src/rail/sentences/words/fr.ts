import type { SentenceMessages } from './en.ts'

export const fr: SentenceMessages = {
  spend: 'payer {amount} sur le budget à {to}',
  pay: 'payer {amount} à {to}, hors budget',
  setBudget: 'laisser le rail dépenser {amount} en tout par ses seuls votes',
  setPeriodBudget: 'laisser le rail dépenser {amount} par période de {period}, par ses seuls votes',
  setFee: 'demander {percent} % de leurs primes aux fonds recommandés désormais',
  enable: 'activer {component}',
  disable: 'désactiver {component}, ce qui suspend la recommandation des fonds qui l’utilisent',
  linkFeed: 'lier une série de mesures à son modèle certifié',
  endorse: 'recommander le fonds {pool}, dont le gestionnaire est {manager}',
  withdrawEndorsement: 'retirer la recommandation du fonds {pool}',
  acceptPool: 'devenir le gestionnaire du fonds {pool}, qui répond à ses réclamations',
  endPool: 'mettre fin aux ventes du fonds {pool}',
  subsidise:
    'donner {amount} du budget pour payer {percent} % de chaque prime de l’assurance {cover} ; {seller} choisit qui est assuré',
  endSubsidy: 'reprendre ce qui reste de la subvention de l’assurance {cover}',
  fundPlan:
    'déposer {amount} du budget dans le fonds {pool}, dont le gestionnaire est {manager} ; ce que ses assurances ne versent pas revient',
  openRound:
    'ouvrir un appel à projets avec {amount} du budget pour compléter les dons ; les projets postulent jusqu’au {applyUntil}, les habitants donnent du {contributeFrom} au {contributeUntil} ; l’examinateur est {reviewer}, et le contrôle des habitants {gate}',
  fundRound: 'ajouter {amount} du budget au complément de l’appel {round}',
  accept: 'accepter le projet {applicant} dans l’appel {round}',
  reject: 'refuser le projet {applicant} dans l’appel {round}',
  disqualify: 'exclure le projet {project} de l’appel {round}, et rembourser ses dons',
  release: 'libérer le prochain versement du projet {project} dans l’appel {round}',
  forfeit: 'donner au fonds commun le complément non libéré du projet {project} dans l’appel {round}',
  admit: 'admettre {account} comme membre',
  remove: 'exclure le membre {account}',
  'the-rail': 'le rail',
  warning: 'Lisez ceci avant de voter :',
}
