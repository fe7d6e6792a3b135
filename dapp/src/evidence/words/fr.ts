import type { EvidenceMessages } from './en.ts'

export const fr: EvidenceMessages = {
  'state.open': 'N’importe qui peut contester cette mesure jusqu’au {time}. Ensuite, elle est définitive.',
  'state.disputed':
    'Quelqu’un conteste cette mesure. Les paiements que les cautions des opérateurs ne couvrent pas attendent jusqu’au {time}.',
  'state.final': 'Définitive depuis le {time} : plus personne ne peut la changer.',
  'state.upheld': 'Contestée, puis confirmée. Définitive depuis le {time}.',
  'state.void': 'Cette mesure est nulle : elle a été contestée et jugée fausse. Rien n’est jamais payé sur elle.',
  provisional: 'La source peut encore corriger ses données.',

  'fact.method': 'Méthode',
  'fact.uncertainty': 'Incertitude',
  'fact.no-uncertainty': 'non indiquée',
  'fact.quality': 'Qualité',
  'eql.0': 'niveau 0 sur 4 : on ne sait pas d’où viennent les données',
  'eql.1': 'niveau 1 sur 4 : l’origine des données est connue',
  'eql.2': 'niveau 2 sur 4 : méthode validée, avec son incertitude',
  'eql.3': 'niveau 3 sur 4 : plusieurs opérateurs l’ont calculée avec leurs propres données',
  'eql.4': 'niveau 4 sur 4 : de plus, plusieurs sources et des appareils qui signent',

  'check.title': 'Vérifiez vous-même',
  'check.intro':
    'Votre navigateur le vérifie maintenant. Il n’a besoin de faire confiance ni à ce site ni à un opérateur.',
  'compute.title': 'Le résultat',
  'compute.same': 'Votre navigateur a appliqué la méthode aux données. Il trouve aussi {value}.',
  'compute.differs': 'Votre navigateur a appliqué la méthode aux données. Il trouve {value}, et non {signed}.',
  'compute.no-data': 'Sans les données, il n’y a rien à calculer.',
  'compute.other-code': 'Cette page n’a pas la version de la méthode qui a servi. Cette commande l’a :',
  'compute.series': 'Ce que donne la méthode au cours de la période : de {least} à {most}.',
  'compute.left-out':
    'Stations dont les mesures n’ont pas compté certains jours, car elles s’écartaient des autres ou se contredisaient :',
  'signed.title': 'Qui a signé',
  'signed.text': '{signed} opérateurs sur {operators}.',
  'signed.each': 'Chacun a obtenu les données lui-même et calculé le même résultat.',
  'signed.operators': 'Tous les opérateurs, et ce qu’ils ont fait jusqu’ici',

  'changes.title': 'Contestations et corrections',
  'changes.none': 'Personne n’a contesté cette mesure, et il n’y a pas d’autre résultat pour la même période.',
  'dispute.disputed': 'Quelqu’un l’a contestée',
  'dispute.extended': 'Il y a plus de temps pour décider',
  'dispute.upheld': 'Elle a été confirmée',
  'dispute.voided': 'Elle a été jugée fausse',
  'object.title': 'Contester cette mesure',
  'object.text':
    'Les paiements que les cautions des opérateurs ne couvrent pas attendent la réponse de ceux qui décident, ou la fin de leur délai.',
  'object.cost':
    'Vous versez une caution de {amount}. Elle vous est rendue si la mesure est jugée fausse. Sinon, vous la perdez.',
  'object.reason': 'Pourquoi est-elle fausse ?',
  'object.no-reason': 'Écrivez pourquoi elle est fausse.',
  'object.done':
    'Vous avez contesté la mesure. Envoyez votre raison mot pour mot à ceux qui décident : la chaîne n’en a que l’empreinte.',
  'object.copy': 'Copier la raison',
  'revision.newer': 'Il y a un résultat plus récent pour la même période : {value}',
  'revision.older': 'Ce résultat en remplace un plus ancien : {value}',
}
