import type { SentenceMessages } from './en.ts'

export const sw: SentenceMessages = {
  spend: 'kulipa {amount} kutoka kwenye bajeti kwa {to}',
  pay: 'kulipa {amount} kwa {to}, nje ya bajeti',
  setBudget: 'kuiruhusu rail kutumia jumla ya {amount} kwa kura zake yenyewe',
  setPeriodBudget: 'kuiruhusu rail kutumia {amount} kila {period} kwa kura zake yenyewe',
  setFee: 'kudai asilimia {percent} ya malipo ya bima kutoka kwa mifuko itakayopendekezwa kuanzia sasa',
  enable: 'kuwasha {component}',
  disable: 'kuzima {component}, jambo linalositisha kupendekezwa kwa mifuko inayoitumia',
  linkFeed: 'kuunganisha mfululizo wa vipimo na modeli yake iliyoidhinishwa',
  endorse: 'kupendekeza mfuko {pool}, ambao msimamizi wake ni {manager}',
  withdrawEndorsement: 'kuacha kupendekeza mfuko {pool}',
  acceptPool: 'kuwa msimamizi wa mfuko {pool}, anayejibu malalamiko yake',
  endPool: 'kumaliza mauzo ya mfuko {pool}',
  subsidise:
    'kutoa {amount} kutoka kwenye bajeti ili kulipa asilimia {percent} ya kila malipo ya bima {cover}; {seller} anachagua anayekatiwa bima',
  endSubsidy: 'kurudisha kilichobaki cha ruzuku ya bima {cover}',
  fundPlan:
    'kuweka {amount} kutoka kwenye bajeti katika mfuko {pool}, ambao msimamizi wake ni {manager}; kiasi ambacho bima zake hazilipi kinarudi',
  openRound:
    'kufungua awamu ya ufadhili kwa {amount} kutoka kwenye bajeti ili kuongezea michango; miradi inaomba hadi {applyUntil}, wakazi wanachangia kuanzia {contributeFrom} hadi {contributeUntil}; mkaguzi ni {reviewer}, na kithibitisho cha wakazi ni {gate}',
  fundRound: 'kuongeza {amount} kutoka kwenye bajeti katika nyongeza ya awamu {round}',
  accept: 'kukubali mradi {applicant} katika awamu {round}',
  reject: 'kukataa mradi {applicant} katika awamu {round}',
  disqualify: 'kuondoa mradi {project} katika awamu {round}, na kurudisha michango yake',
  release: 'kuruhusu malipo yanayofuata ya mradi {project} katika awamu {round}',
  forfeit: 'kuupa mfuko wa pamoja nyongeza ambayo haijatolewa ya mradi {project} katika awamu {round}',
  admit: 'kumpokea {account} kama mwanachama',
  remove: 'kumwondoa mwanachama {account}',
  'the-rail': 'rail yenyewe',
  warning: 'Soma hili kabla ya kupiga kura:',
}
