// number, name, stage, HTTP status, retryable, exit code,
// cause, remedy, English, Chinese
CIRCULA_CODE(1, E_FORMAT, kExecution, 422, false, 4,
             "A record, a file or a field is not in the form that its kind has.",
             "Correct the place that is named; docs/reference/records has the fields of every record.",
             "Not in the right form", "格式错误")
CIRCULA_CODE(2, E_TYPE, kExecution, 422, false, 4,
             "The record type or its version is unknown or not activated on this chain.",
             "See with `circula rules` which rules the chain has, and whether this program is older.",
             "Unknown or inactive record type", "记录类型未知或未启用")
CIRCULA_CODE(3, E_KEY_UNKNOWN, kExecution, 403, false, 5,
             "A signing key is not registered to any organisation.",
             "Register the key with a KEY record, or sign with a registered key.",
             "Unknown key", "密钥未登记")
CIRCULA_CODE(4, E_KEY_REVOKED, kExecution, 403, false, 5,
             "A signing key was revoked before this record.",
             "Sign with an active key of the organisation.",
             "Revoked key", "密钥已吊销")
CIRCULA_CODE(5, E_KEY_EXPIRED, kExecution, 403, false, 5,
             "A signing key is not valid yet, or no longer.",
             "Sign with a key that is in its period of validity.",
             "Key outside its period", "密钥不在有效期内")
CIRCULA_CODE(6, E_REPLAY, kExecution, 409, false, 4,
             "A record with this id already has an entry; an id is spent once.",
             "See with `circula show` and the record's id what became of it; signed anew, the same counts again.",
             "Already spent", "记录已使用过")
CIRCULA_CODE(7, E_CONFLICT, kExecution, 409, false, 4,
             "A version that the author expected is not the present one.",
             "Read the subject again and build the record on its present version.",
             "Changed since it was read", "对象已被更改")
CIRCULA_CODE(8, E_EXPIRED, kExecution, 410, false, 4,
             "Ledger time has reached the record's expiry.",
             "Build and sign it again with a later expiry.",
             "Expired", "记录已过期")
CIRCULA_CODE(9, E_EARLY, kExecution, 425, true, 6,
             "The record was created more than five minutes after ledger time.",
             "Check the clock of the client, then send the same bytes again later.",
             "From the future", "记录时间早于账本允许范围")
CIRCULA_CODE(10, E_TIME, kExecution, 422, false, 4,
             "The record's lifetime or a date in it is not allowed.",
             "Correct the date or the lifetime that is named.",
             "Time not allowed", "时间不符合规定")
CIRCULA_CODE(11, E_ROLE, kExecution, 403, false, 5,
             "The organisation or the key does not have the role that the record needs.",
             "Let an organisation of the right kind sign, with a key of the right usage.",
             "Wrong role", "角色不符")
CIRCULA_CODE(12, E_POLICY, kExecution, 403, false, 5,
             "An approval that the rule or the organisation's policy asks for is missing.",
             "Have the named keys sign the draft, then submit it.",
             "Approvals missing", "缺少必要的批准签名")
CIRCULA_CODE(13, E_DELEGATION, kExecution, 403, false, 5,
             "The delegation does not cover this record.",
             "Act within the scope, time and amount of the delegation, or obtain a wider one.",
             "Outside the delegation", "超出授权范围")
CIRCULA_CODE(14, E_ORG_SUSPENDED, kExecution, 403, false, 5,
             "The organisation is suspended and may not originate records.",
             "Ask the exchange or the regulator that suspended it.",
             "Organisation suspended", "机构已被暂停")
CIRCULA_CODE(15, E_SCOPE, kExecution, 403, false, 5,
             "The regulator or exchange acts outside its scope.",
             "Let the authority in charge of the region or industry sign.",
             "Outside scope", "超出管辖范围")
CIRCULA_CODE(16, E_NOT_FOUND, kExecution, 404, false, 3,
             "The object that the record or the request names does not exist.",
             "Check how it is written; `circula context show` says which chain is asked.",
             "Not found", "对象不存在")
CIRCULA_CODE(17, E_STATE, kExecution, 409, false, 4,
             "The object is in a state in which this is not possible.",
             "See its state with `circula show`, and what may follow.",
             "Wrong state", "对象状态不允许此操作")
CIRCULA_CODE(18, E_FROZEN, kExecution, 423, false, 4,
             "An order freezes the object or the organisation.",
             "See the order with `circula history`; only an authority can lift it.",
             "Frozen", "已被冻结")
CIRCULA_CODE(19, E_DUPLICATE, kExecution, 409, false, 4,
             "Something that must be unique is there already.",
             "Use what is there already, or name another.",
             "Already there", "重复")
CIRCULA_CODE(20, E_AMOUNT, kExecution, 422, false, 4,
             "An amount is outside 1 to 9,000,000,000,000,000 minor units, or sums pass that limit.",
             "Correct the amount; split the deal when it is larger.",
             "Amount not allowed", "金额不符合规定")
CIRCULA_CODE(21, E_CURRENCY, kExecution, 422, false, 4,
             "The currency is not an ISO 4217 code, or differs from the one agreed.",
             "Type the code that was agreed, such as CNY.",
             "Wrong currency", "币种不符")
CIRCULA_CODE(22, E_REF, kExecution, 422, false, 4,
             "References of the record disagree with each other.",
             "Correct the reference that the field path names.",
             "References disagree", "引用不一致")
CIRCULA_CODE(23, E_LIMIT, kExecution, 422, false, 4,
             "A list has too many items, or the work would pass a limit.",
             "Stay within the limit that is named, perhaps with several records.",
             "Limit passed", "超过上限")
CIRCULA_CODE(24, E_PI_FIELD, kExecution, 422, false, 4,
             "A text field holds something that looks like personal data.",
             "Remove identity-card, telephone, bank-card numbers and e-mail addresses; the ledger is no place for them.",
             "Personal data in clear text", "文本中含有个人信息")
CIRCULA_CODE(30, E_SIZE, kAdmission, 413, false, 4,
             "The message is larger than its limit.",
             "Keep records within 32 KiB and envelopes within 1 MiB and 4,096 records.",
             "Too large", "超过大小限制")
CIRCULA_CODE(31, E_SIG, kAdmission, 422, false, 4,
             "A signature does not fit the bytes and the key.",
             "Sign the unaltered bytes for this chain with the right key.",
             "Bad signature", "签名无效")
CIRCULA_CODE(32, E_CHAIN, kAdmission, 422, false, 4,
             "The envelope was signed for another chain.",
             "Compare the chain in `circula context show` with that of the file or the node.",
             "Other chain", "链标识不符")
CIRCULA_CODE(33, E_SUITE, kAdmission, 422, false, 4,
             "The signature suite is not supported.",
             "Use suite 1, Ed25519 with SHA-256.",
             "Unknown suite", "不支持的密码套件")
CIRCULA_CODE(34, E_CANONICAL, kAdmission, 422, false, 4,
             "The envelope or a record is not in canonical form.",
             "Encode fields in ascending order, each once, without defaults and unknown fields.",
             "Not canonical", "编码不规范")
CIRCULA_CODE(35, E_SIGNERS, kAdmission, 422, false, 4,
             "The signatures are not exactly those of the records' authors and signers.",
             "Collect one signature for each named key, and no other.",
             "Signatures do not match the signers", "签名与签署人不一致")
CIRCULA_CODE(101, E_USCC, kExecution, 422, false, 4,
             "The organisation code has a wrong length, character or check character.",
             "Check the 18-character unified social credit code (GB 32100), or use lei: and 20 characters.",
             "Wrong organisation code", "统一社会信用代码错误")
CIRCULA_CODE(102, E_ORG_EXISTS, kExecution, 409, false, 4,
             "The organisation code is registered; it is never reused.",
             "Update the organisation instead.",
             "Organisation exists", "机构已登记")
CIRCULA_CODE(103, E_OPEN_ITEMS, kExecution, 409, false, 4,
             "The organisation has balances, rights or contracts that are still open.",
             "Close them before it leaves.",
             "Open items", "尚有未结事项")
CIRCULA_CODE(201, E_KEY_REUSED, kExecution, 409, false, 4,
             "The public key is or was registered; a key belongs to one organisation for ever.",
             "Make a new key.",
             "Key used before", "密钥已被使用")
CIRCULA_CODE(202, E_POP, kExecution, 422, false, 4,
             "The new key's proof of possession does not verify.",
             "Let the holder of the new key sign the possession statement.",
             "No proof of possession", "缺少密钥持有证明")
CIRCULA_CODE(203, E_LAST_KEY, kExecution, 409, false, 4,
             "The organisation would be left without an active officer key.",
             "Add another officer key first.",
             "Last officer key", "不得吊销最后一把负责人密钥")
CIRCULA_CODE(601, E_CORE_DATA, kExecution, 422, false, 4,
             "Core data (grade 6) may not be registered.",
             "Core data stays outside the market.",
             "Core data", "核心数据不得登记")
CIRCULA_CODE(602, E_SOURCE, kExecution, 422, false, 4,
             "A source does not exist, is not in force, or does not cover the claim.",
             "Name certified sources that belong to the applicant or are licensed to it.",
             "Source does not cover the claim", "来源不成立")
CIRCULA_CODE(603, E_DUP_CONTENT, kExecution, 409, false, 4,
             "The content digest is registered already, or others have titles to the same data.",
             "Refer to the registered asset, or register as derived from it; since rules 2 the registrar gives a reason.",
             "Content registered already", "内容重复登记")
CIRCULA_CODE(604, E_NO_BASIS, kExecution, 422, false, 4,
             "Personal data needs a lawful basis, which is not recorded.",
             "Record the basis first; without it only data without personal information, or anonymised, can be registered.",
             "No lawful basis", "缺少合法性基础")
CIRCULA_CODE(605, E_RIGHT_SOURCE, kExecution, 422, false, 4,
             "What gives the applicants their rights does not give this one, or the title does not have it.",
             "Leave the right out, or say what else gives it.",
             "Right without a source", "权利来源不足")
CIRCULA_CODE(702, E_IN_USE, kExecution, 409, false, 4,
             "Something in force still uses the object.",
             "End the use first; the detail names it.",
             "In use", "正在使用中")
CIRCULA_CODE(801, E_NOTICE, kExecution, 409, true, 6,
             "The notice period is not open, or not over.",
             "Publish the application, or wait until its notice ends; `circula show` names the time.",
             "Notice period", "公示期未满")
CIRCULA_CODE(802, E_OBJECTION_OPEN, kExecution, 409, false, 4,
             "An objection is open.",
             "Let the registrar or the arbitrator resolve it.",
             "Open objection", "存在未决异议")
CIRCULA_CODE(803, E_ASSESS_MISSING, kExecution, 422, false, 4,
             "A passed and unexpired assessment is missing.",
             "Obtain the assessment from an independent assessor.",
             "Assessment missing", "缺少合规评估")
CIRCULA_CODE(804, E_RELATED, kExecution, 403, false, 5,
             "The registrar is related to the applicant, or to who would hold rights.",
             "Let an unrelated registrar examine the asset.",
             "Related party", "存在关联关系")
CIRCULA_CODE(805, E_CERT_NO, kExecution, 422, false, 4,
             "The registrar has no code for certificate numbers, or its numbers of the year are used up.",
             "Have the registrar code set in its organisation record.",
             "No certificate number", "无法生成证书编号")
CIRCULA_CODE(901, E_STANDING, kExecution, 403, false, 5,
             "Who has a part in a title does not object to it, and nobody else answers an objection.",
             "Let an organisation on the other side sign.",
             "No standing", "无权提出或答复异议")
CIRCULA_CODE(1101, E_NO_RIGHT, kExecution, 403, false, 4,
             "The organisation does not hold the right that it would dispose of.",
             "See the holders with `circula history`.",
             "Not the holder", "未持有该权利")
CIRCULA_CODE(1102, E_PPM, kExecution, 422, false, 4,
             "The share moved is not within what is held free, or shares do not add up.",
             "Move at most the free ppm; parts must sum to the whole.",
             "Shares do not fit", "份额不符")
CIRCULA_CODE(1103, E_ENCUMBERED, kExecution, 409, false, 4,
             "The share is pledged or otherwise bound.",
             "Release the pledge first.",
             "Encumbered", "权利已设负担")
CIRCULA_CODE(1104, E_GRADE_APPROVAL, kExecution, 403, false, 5,
             "Important data (grade 5) moves only with a regulator's approval.",
             "Have a regulator sign the draft.",
             "Regulator's approval missing", "重要数据须经监管批准")
CIRCULA_CODE(1201, E_SCOPE_EXCEEDS, kExecution, 422, false, 4,
             "The licence does not cover this: an act, a purpose, a region or a mode lies outside it.",
             "Stay within the licence, or agree on a wider one.",
             "Outside the licence", "超出许可范围")
CIRCULA_CODE(1202, E_EXCLUSIVE, kExecution, 409, false, 4,
             "Exclusive terms stand against another licence, or cannot be granted here.",
             "Agree on a licence that is not exclusive.",
             "Exclusive licence not possible", "无法授予独占许可")
CIRCULA_CODE(1203, E_NO_SUBLICENCE, kExecution, 422, false, 4,
             "The licence may not be passed on.",
             "Leave out the act of sublicensing and the onward depth.",
             "No sublicence", "不得再许可")
CIRCULA_CODE(1204, E_LICENCE_INACTIVE, kExecution, 409, false, 4,
             "The licence has not begun, is over or was terminated.",
             "See its dates with `circula show`; agree on a new contract.",
             "Licence not in force", "许可未生效或已终止")
CIRCULA_CODE(1401, E_INPUT_BASIS, kExecution, 422, false, 4,
             "The maker may not use an input of the product.",
             "Name certified assets and products on which the maker holds right U, or products of its own.",
             "Input not open to the maker", "无权使用该投入")
CIRCULA_CODE(1404, E_GRADE_LOWERED, kExecution, 422, false, 4,
             "The grade is below that of an input or a source.",
             "Give at least the highest grade of what it is made of.",
             "Grade lowered", "分级低于投入数据")
CIRCULA_CODE(1501, E_NOT_CERTIFIED, kExecution, 409, false, 4,
             "The product has no registration certificate in force.",
             "Have it certified first; `circula show` names its state.",
             "Product not certified", "产品未登记或登记已失效")
CIRCULA_CODE(1503, E_ALREADY_LISTED, kExecution, 409, false, 4,
             "The product has a live listing at this exchange.",
             "Change that listing, or delist it first.",
             "Listed already", "产品已在该所挂牌")
CIRCULA_CODE(1505, E_CROSS_EXCHANGE, kExecution, 422, false, 4,
             "The organisation has its accounts at another exchange; money does not cross exchanges yet.",
             "Deal at the exchange where both sides and all payees have accounts.",
             "Accounts at another exchange", "账户属于其他交易场所")
CIRCULA_CODE(1601, E_PRICE_CHANGED, kExecution, 409, false, 4,
             "The price version of the order is not the present one.",
             "Read the listing again and order at its present price.",
             "Price changed", "价格已变更")
CIRCULA_CODE(1602, E_PURPOSE, kExecution, 422, false, 4,
             "The purpose is not among those that are allowed.",
             "Choose one of the purposes that the listing names.",
             "Purpose not allowed", "用途不在许可范围内")
CIRCULA_CODE(1603, E_BUYER, kExecution, 409, false, 4,
             "The buyer would buy from itself.",
             "Order what others sell.",
             "Buyer is the seller", "买方与卖方相同")
CIRCULA_CODE(1701, E_TERMS, kExecution, 422, false, 4,
             "The terms of the deal are incomplete or contradict what they refer to.",
             "Correct the field that is named.",
             "Terms do not fit", "交易条款不符")
CIRCULA_CODE(1702, E_SCHEDULE_SUM, kExecution, 422, false, 4,
             "The milestones do not sum to the total.",
             "Correct the schedule.",
             "Schedule does not add up", "里程碑金额与总额不符")
CIRCULA_CODE(1801, E_BANK_REF, kExecution, 409, false, 4,
             "The settlement bank's reference stands at another record; each counts once.",
             "Check whether the transfer was recorded already; use its own reference.",
             "Bank reference used before", "银行流水号重复")
CIRCULA_CODE(1802, E_BANK, kExecution, 403, false, 5,
             "The exchange has no settlement bank for the currency, or another bank has signed.",
             "Let the exchange's bank for this currency sign; `circula show bank/EXCHANGE/CURRENCY` names it.",
             "Not the settlement bank", "非指定结算银行")
CIRCULA_CODE(1901, E_FUNDS, kExecution, 409, false, 4,
             "Less money is available to the organisation than the record would move.",
             "See the balance with `circula statement --account`; pay in first.",
             "Not enough money", "可用资金不足")
CIRCULA_CODE(1902, E_HOLD_EXISTS, kExecution, 409, false, 4,
             "Money is held for this milestone already.",
             "Use the hold that is there, or free it first.",
             "Already held", "该里程碑已有资金冻结")
CIRCULA_CODE(1903, E_DELIVERED, kExecution, 409, false, 4,
             "Its delivery has started: the money stays until it is accepted or terminated.",
             "Accept or reject what is delivered, or have the seller terminate the delivery.",
             "Delivery has started", "交付已开始")
CIRCULA_CODE(2001, E_NOT_FUNDED, kExecution, 409, false, 4,
             "No money is held for the milestone.",
             "Have the buyer place the hold first.",
             "Not funded", "尚未冻结资金")
CIRCULA_CODE(2002, E_DIGEST, kExecution, 422, false, 4,
             "A delivery names either the digest of its content or that of its endpoint.",
             "Give one of the two.",
             "Digest missing", "缺少摘要")
CIRCULA_CODE(2201, E_LATE, kExecution, 409, false, 4,
             "The time to judge the delivery is over: it counts as accepted.",
             "Agree on a refund with the seller.",
             "Too late", "已超过验收期限")
CIRCULA_CODE(2202, E_NOT_DELIVERED, kExecution, 409, false, 4,
             "No delivery waits for acceptance.",
             "Wait until the seller has completed the delivery.",
             "Not delivered", "尚未交付")
CIRCULA_CODE(2301, E_NOT_ACCEPTED, kExecution, 409, false, 4,
             "The milestone is not accepted.",
             "Accept it first, or wait for deemed acceptance.",
             "Not accepted", "尚未验收")
CIRCULA_CODE(2302, E_DISPUTED, kExecution, 409, false, 4,
             "A dispute is open.",
             "Let the forum rule first.",
             "Disputed", "存在争议")
CIRCULA_CODE(2303, E_EXCEEDS_HOLD, kExecution, 422, false, 4,
             "The amount is larger than the milestone or what is held for it.",
             "Settle at most the milestone's amount.",
             "More than agreed", "超过里程碑金额")
CIRCULA_CODE(2304, E_SETTLED, kExecution, 409, false, 4,
             "The milestone is settled already.",
             "Nothing is left to settle; see its settlement.",
             "Settled already", "已结算")
CIRCULA_CODE(2401, E_REFUND_EXCEEDS, kExecution, 422, false, 4,
             "The refunds would exceed what was settled.",
             "Refund at most what is left.",
             "More than settled", "退款超过已结算金额")
CIRCULA_CODE(2402, E_UNKNOWN_EVENT, kExecution, 404, false, 3,
             "There is no such settlement to refund.",
             "Name the event of a settlement.",
             "Unknown event", "结算事件不存在")
CIRCULA_CODE(2601, E_VERSION, kExecution, 409, false, 4,
             "The version of the agreement or product is not the one after the last.",
             "Register the next version.",
             "Wrong version", "版本号不连续")
CIRCULA_CODE(2602, E_PRODUCT, kExecution, 409, false, 4,
             "Another agreement governs the product, or the product changed.",
             "Change the agreement in force instead.",
             "Product taken or changed", "产品已有协议或不一致")
CIRCULA_CODE(2603, E_EFFECTIVE, kExecution, 422, false, 4,
             "The period of the agreement is empty or overlaps the version before.",
             "Choose a later start, and an end after it.",
             "Wrong period", "协议生效期错误")
CIRCULA_CODE(2604, E_STEPS, kExecution, 422, false, 4,
             "The steps are not in a permitted order or of an unknown kind.",
             "Taxes first, exactly one split, and the split last.",
             "Wrong steps", "分配步骤错误")
CIRCULA_CODE(2605, E_RATE, kExecution, 422, false, 4,
             "A rate or share is outside its range.",
             "Use 0 to 1,000,000 ppm; a split share is at least 1.",
             "Wrong rate", "比例超出范围")
CIRCULA_CODE(2606, E_SHARE_SUM, kExecution, 422, false, 4,
             "Shares do not sum to 1,000,000 ppm, or royalties pass it.",
             "Correct the shares.",
             "Shares do not add up", "份额之和不为一百万")
CIRCULA_CODE(2607, E_TIERS, kExecution, 422, false, 4,
             "The tiers do not rise, or the last is not open.",
             "List rising limits; leave the last without one.",
             "Wrong tiers", "分档错误")
CIRCULA_CODE(2608, E_DUP_ID, kExecution, 422, false, 4,
             "A counter id stands twice.",
             "Give each counter its own id.",
             "Counter id twice", "计数标识重复")
CIRCULA_CODE(2609, E_PARTY, kExecution, 422, false, 4,
             "A party is missing, named twice, or on both sides.",
             "Correct the parties.",
             "Wrong party", "协议当事人错误")
CIRCULA_CODE(2610, E_RETROACTIVE, kExecution, 422, false, 4,
             "The agreement would reach back before its inclusion.",
             "Leave the start empty, or choose a later one.",
             "Retroactive", "不得溯及既往")
CIRCULA_CODE(2611, E_COSIGN, kExecution, 403, false, 5,
             "A party that is bound by the agreement has not signed.",
             "Have every named party sign the draft.",
             "Party has not signed", "协议当事人未签名")
CIRCULA_CODE(2612, E_ROYALTY_BELOW, kExecution, 422, false, 4,
             "An input's royalty is below what its licence asks for.",
             "Raise the royalty step.",
             "Royalty too low", "版税低于许可要求")
CIRCULA_CODE(2701, E_DUP_EVENT, kExecution, 409, false, 4,
             "The event has been distributed.",
             "Refer to it instead.",
             "Event distributed already", "收益事件重复")
CIRCULA_CODE(2702, E_CYCLE, kExecution, 422, false, 4,
             "A product would stand on its own path.",
             "Remove the circle from the royalties or inputs.",
             "Circle", "产品链成环")
CIRCULA_CODE(2703, E_DEPTH, kExecution, 422, false, 4,
             "The chain of products is deeper than 8.",
             "Shorten the chain.",
             "Too deep", "层级过深")
CIRCULA_CODE(2704, E_NODES, kExecution, 422, false, 4,
             "The distribution would have more nodes than are allowed: 64 on the ledger.",
             "Simplify the agreements.",
             "Too many nodes", "节点过多")
CIRCULA_CODE(2705, E_NO_AGREEMENT, kExecution, 422, false, 4,
             "No agreement is in force for a product at the event's time.",
             "Register an agreement for the product first.",
             "No agreement in force", "无有效分配协议")
CIRCULA_CODE(2801, E_PERIOD_OPEN, kExecution, 409, true, 6,
             "The period has not ended.",
             "Close it after its end.",
             "Period open", "期间未结束")
CIRCULA_CODE(2802, E_CLOSED, kExecution, 409, false, 4,
             "The period, or a part of it, is closed already.",
             "Choose days that no close has covered.",
             "Closed already", "期间已关闭")
CIRCULA_CODE(2901, E_CLAWBACK, kExecution, 409, false, 4,
             "The organisation owes money at this exchange after a refund or a guarantee.",
             "Pay in what is owed; the next income fills it by itself.",
             "Owes money", "存在待追回款项")
CIRCULA_CODE(3701, E_QUORUM, kExecution, 409, false, 4,
             "Too few of those who decide have agreed.",
             "Have more of them sign; `circula voter list` shows who decides.",
             "Too few agree", "同意人数不足")
CIRCULA_CODE(3702, E_VETOED, kExecution, 409, false, 4,
             "A regulator has vetoed the decision.",
             "Read its reason; propose something else.",
             "Vetoed", "已被监管机构否决")
CIRCULA_CODE(3703, E_TOO_SOON, kExecution, 409, false, 4,
             "Something has to wait first, so that others can object to it.",
             "Wait for the time that is named. A decision counts earlier when every regulator with a veto agrees.",
             "Too soon", "等待期未满")
CIRCULA_CODE(3704, E_STOPPED, kExecution, 409, false, 4,
             "The members have stopped this type of record for a while.",
             "Sign it again after the time that is named; `circula decide list` shows why it was stopped.",
             "Stopped by the members", "该类记录已被成员紧急停用")
CIRCULA_CODE(9001, E_DISK_FULL, kNode, 503, true, 6,
             "The node's disk is at its reserve; it reads but does not write.",
             "Free space; the node resumes by itself. Another node may take the record now.",
             "Disk full", "磁盘空间不足")
CIRCULA_CODE(9002, E_NO_LEADER, kNode, 503, true, 6,
             "No leader is known at the moment.",
             "Send the same bytes again in a few seconds; see `circula status`.",
             "No leader", "暂无主节点")
CIRCULA_CODE(9003, E_FINALITY_STALLED, kNode, 503, true, 6,
             "Too few voters cosign; records are ordered but do not become final.",
             "Bring the named voters back.",
             "Finality stalled", "终局确认停滞")
CIRCULA_CODE(9004, E_QUOTA, kNode, 429, true, 6,
             "The key or the address sends faster than its quota, or the pool is full.",
             "Wait for the time that Retry-After names, then send the same bytes again.",
             "Over quota", "超过配额")
CIRCULA_CODE(9005, E_SESSION, kNode, 401, false, 5,
             "The request needs a session, and there is none or it has ended.",
             "Log in with a registered key; the command line does it by itself.",
             "No session", "需要登录会话")
CIRCULA_CODE(9006, E_NOT_PARTY, kNode, 403, false, 5,
             "The key may not read this, or it does not exist.",
             "Ask in the home of a party or of an authority: --home, or --ctx.",
             "Not a party", "无权查看")
CIRCULA_CODE(9007, E_NO_ROUTE, kNode, 404, false, 3,
             "There is no such path.",
             "See the paths in /v1/openapi.json or docs/reference/api.md.",
             "No such path", "路径不存在")
CIRCULA_CODE(9008, E_HTTP_METHOD, kNode, 405, false, 2,
             "The path does not take this method.",
             "See Allow.",
             "Method not allowed", "不支持的请求方法")
CIRCULA_CODE(9009, E_REQUEST, kNode, 400, false, 2,
             "The request is not well formed.",
             "Correct what the detail names.",
             "Bad request", "请求格式错误")
CIRCULA_CODE(9010, E_TOO_SLOW, kNode, 408, true, 6,
             "The request did not arrive in time.",
             "Send it faster, or in smaller parts.",
             "Too slow", "请求超时")
CIRCULA_CODE(9011, E_UNAVAILABLE, kNode, 503, true, 6,
             "The node is starting, stopping or behind.",
             "Try again shortly, or another node.",
             "Not ready", "节点暂不可用")
CIRCULA_CODE(9012, E_CURSOR, kNode, 410, false, 3,
             "The cursor is not one of this ledger.",
             "Begin again without a cursor.",
             "Unknown cursor", "游标无效")
CIRCULA_CODE(9013, E_CONNECTIONS, kNode, 503, true, 6,
             "The node has as many connections as it takes.",
             "Try again shortly.",
             "Too many connections", "连接数过多")
CIRCULA_CODE(9014, E_EXPECTED_HOST, kNode, 421, false, 2,
             "The Host header names another server.",
             "Use the address that the node prints.",
             "Wrong host", "主机名不符")
CIRCULA_CODE(9101, E_STORAGE_CORRUPT, kNode, 500, false, 20,
             "Stored bytes do not have the digest that they were written with.",
             "Keep the directory; see docs/operations/monitoring.md, \"Disk space\".",
             "Corrupt storage", "存储损坏")
CIRCULA_CODE(9102, E_STORAGE_FAILED, kNode, 500, false, 21,
             "A write or sync of the disk failed; the node stops and never retries a sync.",
             "Check the disk, then start the node again.",
             "Disk failed", "磁盘写入失败")
CIRCULA_CODE(9103, E_STORAGE_LOCKED, kNode, 500, false, 9,
             "Another process has the directory open.",
             "Stop it, or choose another directory.",
             "Directory in use", "目录正被占用")
CIRCULA_CODE(9104, E_FORMAT_VERSION, kNode, 500, false, 9,
             "The directory was written by another version.",
             "Start the version that is named, or replace the node. Move nothing away.",
             "Other version", "格式版本不符")
CIRCULA_CODE(9105, E_IN_DOUBT, kNode, 503, false, 20,
             "What the disk holds is less than what this node has promised.",
             "Replace the node id; until then it follows and does not vote.",
             "In doubt", "节点状态存疑")
CIRCULA_CODE(9106, E_DIVERGED, kNode, 500, false, 40,
             "A final checkpoint contradicts this node's own execution.",
             "Stop using the node and keep its directory as evidence.",
             "Diverged", "状态分歧")
CIRCULA_CODE(9201, E_CONFIG, kClient, 400, false, 10,
             "The configuration is not valid.",
             "Correct the key that is named; see `circula config check`.",
             "Bad configuration", "配置错误")
CIRCULA_CODE(9202, E_PROOF, kClient, 422, false, 7,
             "A proof does not lead to the signed root.",
             "See what differs: get a damaged copy again, and keep what contradicts its signatures.",
             "Not verified", "验证失败")
CIRCULA_CODE(9203, E_TRUST, kClient, 422, false, 7,
             "The signatures do not satisfy the trust policy.",
             "Compare the policy's fingerprint with the one of the genesis ceremony.",
             "Not trusted", "不满足信任策略")
CIRCULA_CODE(9204, E_FILE, kClient, 400, false, 9,
             "A file cannot be read or written.",
             "Check the path and its permissions.",
             "File problem", "文件错误")
CIRCULA_CODE(9205, E_USAGE, kClient, 400, false, 2,
             "The command line is not understood.",
             "See --help.",
             "Wrong usage", "用法错误")
CIRCULA_CODE(9206, E_CONNECT, kClient, 503, true, 6,
             "No node answers at the address.",
             "Check the address and that the node runs: `circula node run` starts that of a home, `circula up --dir DIR` all of a trial.",
             "No connection", "无法连接节点")
CIRCULA_CODE(9207, E_KEY_FILE, kClient, 400, false, 30,
             "The key file cannot be used.",
             "Check its passphrase, form and mode (0600).",
             "Key file problem", "密钥文件错误")
CIRCULA_CODE(9208, E_DRAFT, kClient, 422, false, 4,
             "The file is no draft, or lacks signatures, or the key is not asked for.",
             "See with `circula draft show FILE` who must sign.",
             "Draft not usable", "草稿不可用")
CIRCULA_CODE(9209, E_NOTHING, kClient, 404, false, 8,
             "There is nothing to audit.",
             "Name a node's directory or an exported chain.",
             "Nothing to audit", "没有可审计的内容")
CIRCULA_CODE(9210, E_FINDINGS, kClient, 422, false, 8,
             "An audit or a comparison has found differences.",
             "Read what is listed; keep the files.",
             "Something differs", "发现差异")
CIRCULA_CODE(9211, E_TIMEOUT, kClient, 504, true, 6,
             "The answer did not come in time; the record may still become final.",
             "Ask for the status of the id; the same bytes may be sent again.",
             "Timed out", "等待超时")
