import type { RoundMessages } from './en.ts'

export const fr: RoundMessages = {
  'round.unnamed': 'Appel à projets',
  'round.pool': 's’ajoutent à ce que les gens donnent',
  'round.how':
    'Plus il y a de personnes qui donnent à un projet, plus il en reçoit. Si une seule personne lui a donné, il n’en reçoit rien.',
  'round.about': 'À propos de cet appel',
  'round.applying': 'Les projets peuvent se présenter jusqu’au {until}. On peut donner à partir du {from}.',
  'round.waiting': 'On peut donner à partir du {from}.',
  'round.contribution': 'On peut donner jusqu’au {until}.',
  'round.review': 'On ne peut plus donner. Les projets sont vérifiés jusqu’au {until}.',
  'round.matching': 'On ne peut plus donner. Les parts des projets sont calculées ensuite.',
  'round.payout': 'Les parts des projets sont définitives et sont versées.',
  'round.lapsed':
    'Aucun résultat n’est devenu définitif à temps. Les projets n’ont donc pas de part et ne reçoivent que les dons. Le reste retourne à ceux qui l’ont versé.',
  'round.cancelled': 'Cet appel a été annulé. Tout l’argent retourne à ceux qui l’ont donné.',

  'rules.title': 'Dates et règles',
  'rules.apply': 'Les projets se présentent jusqu’au',
  'rules.give': 'On donne',
  'rules.review': 'Les projets sont vérifiés jusqu’au',
  'rules.payout': 'Tout est versé au plus tard le',
  'rules.cap': 'Part maximale du fonds pour un projet',

  'projects.title': 'Projets',
  'projects.none': 'Aucun projet ne participe encore.',
  'project.unnamed': 'Projet {number}',
  'project.read': 'Lire ce qu’il prévoit',
  'project.given': 'Donné par les gens',
  'project.people': 'Personnes qui ont donné',
  'project.estimate': 'Ajouté par le fonds, si l’appel se terminait maintenant',
  'project.matched': 'Ajouté par le fonds',
  'project.out': 'Ce projet ne participe plus. Ce que les gens lui ont donné leur est rendu.',
  'project.held': 'Les versements à ce projet sont arrêtés jusqu’au {until}.',
  'project.through-you': 'Avec votre don, le fonds ajoute {more} de plus.',

  'apply.title': 'Proposer un projet',
  'apply.text':
    'Écrivez ce que vous prévoyez, où et pour qui. La première ligne est le nom du projet. Tout le monde peut lire ce texte, pour toujours. Le compte avec lequel vous l’envoyez reçoit l’argent.',
  'apply.words': 'Votre projet',
  'apply.nothing': 'Écrivez quelque chose sur votre projet. Rien n’a été envoyé.',
  'apply.done': 'Votre candidature est arrivée. Ceux qui gèrent le cycle décident.',

  'give.title': 'Donner',
  'give.amount': 'Votre don à « {project} »',
  'give.choose': 'Écrivez un montant pour un ou plusieurs projets. Un seul paiement suffit pour tous.',
  'give.token': 'Donner en',
  'give.text': 'Vous donnez {amount}. Vous pouvez le reprendre jusqu’au {until}.',
  'give.nothing': 'Écrivez un montant pour au moins un projet.',
  'give.no-person':
    'Ici, chaque personne compte une fois : quelqu’un doit donc confirmer qui vous êtes. Ce compte n’est pas confirmé. Rien n’a été envoyé. Demandez à ceux qui organisent l’appel.',
  'give.other-account':
    'Vous participez déjà avec un autre compte : {account}. Rien n’a été envoyé. Choisissez celui-là dans votre portefeuille.',
  'give.paid-by-other':
    'Quelqu’un d’autre a payé ce que vous avez donné au projet {number} : vous ne pouvez donc rien y ajouter. Rien n’a été envoyé. Reprenez d’abord ce don.',
  'give.done': 'Vos {amount} sont arrivés. Vous pouvez les reprendre jusqu’au {until}.',

  'mine.title': 'Ce que vous avez donné',
  'mine.none': 'Ce compte n’a rien donné dans cet appel.',
  'mine.back': 'Reprendre',
  'mine.back-text': 'Tout ce que vous avez donné à « {project} » retourne à celui qui l’a payé.',
  'mine.returned': 'Votre don à « {project} » a été repris.',

  'again.title': 'Calculé de nouveau',
  'again.same':
    'Votre navigateur a recalculé toutes les sommes et toutes les parts à partir de ce que chacun a donné. La blockchain dit la même chose.',
  'again.differs':
    'La blockchain a d’autres chiffres que ceux qui découlent des dons. Ne vous fiez pas à cette page, et prévenez ceux qui organisent l’appel.',

  'new.title': 'Ouvrir un cycle de financement',
  'new.text':
    'Les gens donnent à des projets, et vous ajoutez de l’argent. Personne ne peut changer les dates et les règles ensuite.',
  'new.name': 'Nom du cycle',
  'new.from': 'On donne à partir du',
  'new.until': 'On donne jusqu’au',
  'new.cap': 'Part maximale du fonds pour un projet, en pour cent',
  'new.office': 'Compte qui accepte les projets et confirme les habitants ; laissez vide pour le vôtre',
  'new.dates': 'Les dates ne sont pas dans cet ordre, ou la première est passée. Rien n’a été envoyé.',
  'new.no-power':
    'Ce compte ne peut pas ouvrir de cycle. Les institutions dirigeantes l’autorisent par une décision. Rien n’a été envoyé.',
  'new.no-service':
    'Les habitants ne peuvent pas être confirmés sur cette blockchain, donc on ne peut pas y ouvrir de cycle.',
  'new.wallet':
    'Votre portefeuille peut demander deux fois : la première pour la liste des habitants confirmés, que vos cycles suivants utilisent aussi.',
  'new.done': 'Le cycle est ouvert : aller à sa page',

  'run.title': 'Pour ceux qui organisent l’appel',
  'run.by-rail':
    'Les membres du rail « {rail} » acceptent les projets et libèrent les versements, par des propositions.',
  'run.account': 'Seul {account} peut le faire. Rien n’a été envoyé. Choisissez ce compte dans votre portefeuille.',
  'run.reason': 'Votre raison. La blockchain n’en garde que l’empreinte : conservez le texte vous-même.',
  'run.fund': 'Ajouter de l’argent au fonds',
  'run.fund-text': 'Ce que les projets n’en reçoivent pas vous revient.',
  'run.funded': '{amount} sont arrivés dans le fonds.',
  'run.found': 'Récupérer de l’argent trouvé',
  'run.found-text':
    'Quelqu’un a envoyé de l’argent à l’adresse de ce cycle par un simple virement. Jusqu’à la fin de l’examen des projets, il peut être ajouté au fonds du cycle. Ensuite, il va au fonds commun. Tout le monde peut le faire.',
  'run.found-done': 'L’argent est arrivé.',
  'run.applications': 'Candidatures',
  'run.accept': 'Accepter',
  'run.accept-text': 'Le projet participe, avec exactement le document qu’il a présenté.',
  'run.reject': 'Refuser',
  'run.reject-text': 'Le projet ne participe pas. Il peut se présenter de nouveau.',
  'run.exclude': 'Exclure',
  'run.exclude-text': 'Le projet ne participe plus. Ce que les gens lui ont donné leur est rendu. C’est irréversible.',
  'run.decided': 'C’est décidé.',
  'run.attest': 'Confirmer un habitant',
  'run.attest-text':
    'L’habitant peut alors donner. La blockchain ne reçoit ni nom ni numéro : un pseudonyme représente la personne. Votre portefeuille demande une signature, puis l’envoi. Pour beaucoup d’habitants, ouvrez un tableau.',
  'run.resident': 'Compte de l’habitant',
  'run.person': 'Numéro de l’habitant dans votre registre',
  'run.bad-resident': 'Le compte ou le numéro manque ou n’est pas complet. Rien n’a été envoyé.',
  'run.attested': 'L’habitant est confirmé et peut donner.',
  'run.list': 'Ou un tableau de plusieurs habitants, avec les colonnes « account » et « person »',
  'run.list-read':
    'Habitants dans ce tableau : {count}. Votre portefeuille demande une fois pour 40 habitants qui ne sont pas encore confirmés.',
  'run.all-attested': 'Tous les habitants de ce tableau sont déjà confirmés. Rien n’a été envoyé.',
  'run.attested-all': 'Les habitants sont confirmés et peuvent donner.',
  'run.push': 'Calculer les parts sur la blockchain',
  'run.push-text':
    'Tout le monde peut le faire, et personne ne peut changer le résultat. S’il y a énormément de projets, cette page demande plusieurs transactions.',
  'run.pushed': 'C’est calculé.',
  'posts.none':
    'Les parts de ce tour sont calculées hors de la blockchain, puis y sont publiées. Personne ne l’a encore fait.',
  'posts.right':
    'Les parts ont été publiées, et votre navigateur a calculé les mêmes. On peut les contester jusqu’au {time}.',
  'posts.wrong': 'Quelqu’un a publié des parts fausses. Il faut les contester avant le {time}, avec cette commande :',
  'posts.post': 'Publier les parts',
  'posts.post-text':
    'Votre navigateur a calculé les parts. Votre portefeuille dépose {bond}, que vous récupérez plus tard. Si quelqu’un conteste les parts, vous devez répondre à temps, sinon les {bond} sont perdus. La commande nexus fund watch répond pour vous : laissez-la tourner jusqu’à ce que les parts soient définitives.',
  'posts.posted': 'Les parts sont publiées.',
  'posts.apply': 'Rendre les parts définitives',
  'posts.apply-text':
    'Les parts publiées ont tenu, et votre navigateur a calculé les mêmes. Les projets peuvent maintenant être payés. Tout le monde peut le faire.',
  'run.pay': 'Payer « {project} »',
  'run.pay-text': 'Envoie au projet ce qu’il peut recevoir maintenant. Tout le monde peut le faire.',
  'run.paid': '{amount} sont arrivés au projet.',
  'run.nothing-due': 'Rien ne peut être payé à ce projet maintenant. Rien n’a été envoyé.',
  'run.release': 'Libérer la prochaine partie pour « {project} »',
  'run.release-text':
    'Le projet a fait ce qu’il avait promis pour la prochaine partie. Ensuite, tout le monde peut lui envoyer l’argent.',
  'run.forfeit': 'Arrêter la part de « {project} »',
  'run.forfeit-text':
    'Le projet n’a pas fait ce qu’il avait promis. Il garde ce qui a été libéré, et le reste de sa part va au fonds commun. C’est définitif.',
  'run.rest': 'Récupérer ce qui n’a pas servi',
  'run.rest-text': 'Pour ceux qui ont versé au fonds.',
  'run.no-rest': 'Il ne reste rien pour ce compte. Rien n’a été envoyé.',
}
