/** The terms of a shared limit, in the languages of the pages. The translations are model-written. */
import type { LANGUAGES } from '../../sheet/language.ts'

const en = {
  shared: 'The members share one limit: all of them together get at most {limit} a year.',
  each: 'Each member',
  limits: '{name}: at most {year} a year. The guarantee is {guarantee}.',
  eventLimits: '{name}: at most {event} for one storm or other event, and {year} a year. The guarantee is {guarantee}.',
  guarantee:
    'A member’s guarantee is its part of the shared limit. Up to the guarantee, its claim is paid as soon as the evidence is final, whatever the others claim.',
  rest: 'Above its guarantee, a member is paid after the season, once every member’s last reading counts or the cover has closed. If the claims exceed the shared limit, these amounts are cut pro rata. A reading that is revised after that is paid from what is left.',
  refund: 'A refund for missing evidence follows the members’ limits, so it can be less than the member’s premium.',
  falseEvidence:
    'A payout on false evidence is not reclaimed, and it is set off against later claims. So another member can lose even its guarantee. Whoever repays it to the group’s address pays that member.',
  unpaid:
    'A member whose premium is unpaid when sales close is not insured: its payouts go to the seller. The other members’ terms stay the same.',
}

export type GroupSentences = Readonly<Record<keyof typeof en, string>>

export const GROUP_SENTENCES: Readonly<Record<(typeof LANGUAGES)[number], GroupSentences>> = {
  en,
  es: {
    shared: 'Los miembros comparten un límite: entre todos reciben como máximo {limit} al año.',
    each: 'Cada miembro',
    limits: '{name}: como máximo {year} al año. La garantía es de {guarantee}.',
    eventLimits:
      '{name}: como máximo {event} por una tormenta u otro evento, y {year} al año. La garantía es de {guarantee}.',
    guarantee:
      'La garantía de un miembro es su parte del límite compartido. Hasta la garantía, su indemnización se paga en cuanto la prueba es definitiva, reclamen lo que reclamen los demás.',
    rest: 'Por encima de su garantía, un miembro cobra después de la temporada, cuando cuenta la última lectura de cada miembro o la cobertura se ha cerrado. Si las indemnizaciones superan el límite compartido, estos importes se reducen a prorrata. Una lectura revisada después se paga con lo que quede.',
    refund:
      'El reembolso por falta de pruebas se calcula según los límites de los miembros, así que puede ser menor que la prima del miembro.',
    falseEvidence:
      'Un pago basado en pruebas falsas no se recupera, y se descuenta de las indemnizaciones posteriores. Así, otro miembro puede perder incluso su garantía. Quien lo devuelva a la dirección del grupo paga a ese miembro.',
    unpaid:
      'Un miembro cuya prima no está pagada al cerrar la venta no está asegurado: sus pagos van al vendedor. Las condiciones de los demás no cambian.',
  },
  fr: {
    shared: 'Les membres partagent un plafond : ensemble, ils reçoivent au plus {limit} par an.',
    each: 'Chaque membre',
    limits: '{name} : au plus {year} par an. Le montant garanti est de {guarantee}.',
    eventLimits:
      '{name} : au plus {event} pour une tempête ou un autre événement, et {year} par an. Le montant garanti est de {guarantee}.',
    guarantee:
      'Le montant garanti d’un membre est sa part du plafond commun. Jusqu’à ce montant, son indemnité est versée dès que la preuve est définitive, quelles que soient celles des autres.',
    rest: 'Au-delà du montant garanti, un membre est payé après la saison, quand la dernière mesure de chaque membre compte ou que la couverture est close. Si les indemnités dépassent le plafond commun, ces montants sont réduits au prorata. Une mesure révisée ensuite est payée sur ce qui reste.',
    refund:
      'Un remboursement faute de preuve suit les plafonds des membres : il peut donc être inférieur à la prime du membre.',
    falseEvidence:
      'Un versement fondé sur une fausse preuve n’est pas repris, et il est déduit des indemnités suivantes. Un autre membre peut donc perdre jusqu’à son montant garanti. Quiconque le rembourse à l’adresse du groupe paie ce membre.',
    unpaid:
      'Un membre dont la prime est impayée à la fin de la vente n’est pas assuré : ses indemnités vont au vendeur. Les conditions des autres ne changent pas.',
  },
  sw: {
    shared: 'Wanachama wanashiriki kikomo kimoja: wote kwa pamoja hupata kiasi kisichozidi {limit} kwa mwaka.',
    each: 'Kila mwanachama',
    limits: '{name}: kisichozidi {year} kwa mwaka. Kiasi cha uhakika ni {guarantee}.',
    eventLimits:
      '{name}: kisichozidi {event} kwa dhoruba moja au tukio jingine, na {year} kwa mwaka. Kiasi cha uhakika ni {guarantee}.',
    guarantee:
      'Kiasi cha uhakika cha mwanachama ni fungu lake la kikomo cha pamoja. Hadi kiasi hicho, dai lake hulipwa mara ushahidi unapokuwa wa mwisho, bila kujali madai ya wengine.',
    rest: 'Zaidi ya kiasi chake cha uhakika, mwanachama hulipwa baada ya msimu, kipimo cha mwisho cha kila mwanachama kinapohesabiwa au bima inapofungwa. Madai yakizidi kikomo cha pamoja, kiasi hicho hupunguzwa kwa uwiano. Kipimo kinachorekebishwa baadaye hulipwa kutoka kilichobaki.',
    refund:
      'Marejesho kwa kukosekana kwa ushahidi hufuata vikomo vya wanachama, kwa hiyo yanaweza kuwa chini ya ada ya mwanachama.',
    falseEvidence:
      'Malipo kwa ushahidi wa uongo hayadaiwi tena, na hukatwa kwenye madai ya baadaye. Kwa hiyo mwanachama mwingine anaweza kupoteza hata kiasi chake cha uhakika. Anayeyarudisha kwenye anwani ya kikundi humlipa mwanachama huyo.',
    unpaid:
      'Mwanachama ambaye ada yake haijalipwa mauzo yanapofungwa hana bima: malipo yake huenda kwa muuzaji. Masharti ya wengine hayabadiliki.',
  },
  ar: {
    shared: 'يتقاسم الأعضاء حدًا واحدًا: يحصلون معًا على {limit} في السنة كحد أقصى.',
    each: 'كل عضو',
    limits: '{name}: {year} في السنة كحد أقصى. المبلغ المضمون {guarantee}.',
    eventLimits: '{name}: {event} كحد أقصى عن عاصفة واحدة أو حدث آخر، و{year} في السنة. المبلغ المضمون {guarantee}.',
    guarantee:
      'المبلغ المضمون للعضو هو حصته من الحد المشترك. وحتى هذا المبلغ تُدفع مطالبته فور أن يصبح الدليل نهائيًا، مهما بلغت مطالبات الآخرين.',
    rest: 'ما زاد على المبلغ المضمون يُدفع للعضو بعد الموسم، حين تُحتسب القراءة الأخيرة لكل عضو أو تُغلق التغطية. وإذا تجاوزت المطالبات الحد المشترك خُفّضت هذه المبالغ بالتناسب. والقراءة التي تُعدَّل بعد ذلك تُدفع مما تبقّى.',
    refund: 'يُحسب الاسترداد عند غياب الأدلة وفق حدود الأعضاء، لذا قد يكون أقل من قسط العضو.',
    falseEvidence:
      'ما دُفع بناءً على دليل كاذب لا يُستردّ، ويُخصم من المطالبات اللاحقة. لذا قد يخسر عضو آخر حتى مبلغه المضمون. ومن يعيده إلى عنوان المجموعة يدفع لذلك العضو.',
    unpaid:
      'العضو الذي لم يُدفع قسطه عند إغلاق البيع غير مؤمَّن: تذهب تعويضاته إلى البائع. ولا تتغير شروط الأعضاء الآخرين.',
  },
}
